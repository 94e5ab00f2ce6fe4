// The guide's manifests, and variants of its VirtualMachine that boot the test's own guest.
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { guestImage } from './cluster.ts';

export const namespace = 'office';

const guide = readFileSync(new URL('../../../docs/guides/virtual-machines.md', import.meta.url), 'utf8');

export const guideBlocks = (language: 'yaml' | 'sh'): readonly string[] =>
  [...guide.matchAll(/^```(\w+)\n(.*?)^```/gms)].flatMap(([, each, text]) => (each === language ? [text!] : []));

const documents = guideBlocks('yaml').flatMap((block) => parseAllDocuments(block).map((each) => each.toJS()));

/** All objects of the guide but the machine and its fixed address. */
export const guideObjects = documents.filter(({ kind }) => kind && kind !== 'VirtualMachine' && kind !== 'IP');

/** The ports of tools/neighbours/kubevirt/probe. */
export const guestPorts = { echo: 22, shell: 7002 };

/** A machine for each binding. That of the guide is called db. */
export const machines = [
  { name: 'db', bindingName: 'bridge', binding: { bridge: {} } },
  { name: 'masquerade', bindingName: 'masquerade', binding: { masquerade: {} }, hasSidecar: true },
  { name: 'tap', bindingName: 'managedTap', binding: { binding: { name: 'l2bridge' } } },
  // Without a list of ports, passt opens more sockets than its container may have.
  {
    name: 'passt',
    bindingName: 'passt',
    binding: { passtBinding: {}, ports: Object.values(guestPorts).map((port) => ({ port })) },
  },
].map((each, index) => ({ ...each, floating: `198.18.0.${20 + index}`, mac: `02:00:00:00:70:0${index + 1}` }));

export type Machine = (typeof machines)[number];

/** The machines with the bindings that the variable BINDINGS lists, or all. */
export function chosenMachines(): readonly Machine[] {
  const known = machines.map(({ bindingName }) => bindingName);
  return (process.env.BINDINGS?.match(/\w+/g) ?? known).map((word) => {
    const machine = machines.find(({ bindingName }) => bindingName.toLowerCase() === word.toLowerCase());
    if (!machine) throw new Error(`BINDINGS has the unknown binding ${word}: choose from ${known.join(', ')}`);
    return machine;
  });
}

/** The guide's machine with another binding, its second interface, and a kernel in the place of its disk. */
export function manifestOf({ name, binding, mac, hasSidecar }: Machine) {
  const machine = structuredClone(documents.find(({ kind }) => kind === 'VirtualMachine'));
  const { metadata, spec } = machine.spec.template;
  machine.metadata.name = name;
  metadata.labels.app = name;
  // Such a sidecar keeps the old pod running after a migration.
  const sidecars = [{ image: 'localhost/sidecar-shim:v1.9.0', args: ['--version', 'v1alpha2'] }];
  if (hasSidecar) metadata.annotations['hooks.kubevirt.io/hookSidecars'] = JSON.stringify(sidecars);
  const second = { name: 'storage', macAddress: mac, ...('binding' in binding ? binding : { bridge: {} }) };
  const container = { image: guestImage, kernelPath: '/boot/kernel', initrdPath: '/boot/initrd' };
  Object.assign(spec, {
    terminationGracePeriodSeconds: 0,
    volumes: [],
    networks: documents.find(({ networks }) => networks).networks,
    domain: {
      memory: { guest: '192Mi' },
      resources: { requests: { cpu: '400m' } },
      firmware: {
        kernelBoot: { kernelArgs: 'console=ttyS0 quiet mitigations=off no_timer_check tsc=reliable', container },
      },
      devices: {
        autoattachGraphicsDevice: false,
        autoattachMemBalloon: false,
        interfaces: [{ name: 'default', ...binding }, second],
      },
    },
  });
  return machine;
}
