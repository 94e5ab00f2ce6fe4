/** The steps around the ovs-vswitchd that has DPDK. It forwards for the whole node, in the place of the usual one. */
import { randomUUID } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { type DpdkSettings, dpdkKeys, dpdkRestart, parsed } from '../../../src/model/dpdk.ts';
import { claimSwitch, entries, externalIds, note, switchDatapath, switchHasEnded } from './dpdk-handover.ts';
import { linkNewDevices, readMachine } from './dpdk-machine.ts';
import { type DpdkSetup, dpdkSetup, nicOptionsOf, type Refusal } from './dpdk-setup.ts';
import { rescueNode } from './guard.ts';
import { nicBridge, returnNic, shieldNic, takeNic } from './nic.ts';
import { stopOffloads } from './offloads.ts';
import {
  appctl,
  appears,
  booted,
  controls,
  databaseSocket,
  outlast,
  run,
  setting,
  succeeds,
  vsctl,
} from './programs.ts';
import { configureSwitch, readySwitch } from './switch.ts';

/** In this container only: its readiness probe asks for it. */
const started = '/tmp/started';

/** The port of the NIC. */
const nicPort = 'dpdk0';

const node = process.env.NODE_NAME ?? '';

const problemOf = (settings: string, refusal: Refusal): string => JSON.stringify({ settings, ...refusal });

/** Before the daemon starts. It waits until the node can do what the agent asks for, and leaves the node as it is meanwhile. */
export async function prepareDpdk(): Promise<void> {
  await appears(booted);
  await appears(databaseSocket);
  let chosen: { readonly text: string; readonly setup: DpdkSetup } | undefined;
  await outlast(async () => {
    const ids = await externalIds();
    const text = ids.get(dpdkKeys.wanted) ?? '';
    const settings = parsed<DpdkSettings>(text) as DpdkSettings | undefined;
    const setup =
      settings?.cores && dpdkSetup(settings, await readMachine(settings, ids.has('subnetes-encrypted-ports')));
    if (setup && 'config' in setup) {
      chosen = { text, setup };
      return undefined;
    }
    const problem = setup && problemOf(text, setup);
    // Without the claim of an earlier start, the usual pod forwards again.
    if (problem !== ids.get(dpdkKeys.problem) || ids.has(dpdkKeys.claim))
      await note({ [dpdkKeys.problem]: problem, [dpdkKeys.claim]: undefined });
    return setup?.message ?? `the agent does not ask for DPDK: see kubectl describe vnode ${node}`;
  });
  const { text, setup } = chosen!;
  await linkNewDevices();
  await claimSwitch(randomUUID());
  const starting = problemOf(text, {
    reason: 'DPDKPending',
    message: `ovs-vswitchd is starting with DPDK on node ${node}.`,
  });
  await switchDatapath('netdev', setup.config, { [dpdkKeys.running]: text, [dpdkKeys.problem]: starting });
  await readySwitch();
}

/** While the daemon starts, until it forwards. */
export async function configureDpdk(): Promise<void> {
  await appears(controls.switch);
  // Only a change makes ovs-vsctl wait, and DPDK may take longer than ovs-appctl waits.
  await vsctl(...entries('external_ids', { [dpdkKeys.claim]: randomUUID() }));
  const text = (await externalIds()).get(dpdkKeys.running) ?? '';
  const { nic, address } = parsed<DpdkSettings>(text) ?? {};
  const fix = `See the log of its pod of openvswitch-dpdk, and then restart that: ${dpdkRestart(node)}`;
  let refusal: Refusal | undefined;
  if ((await setting('Open_vSwitch', '.', 'dpdk_initialized')) !== 'true')
    refusal = { reason: 'DPDKUnavailable', message: `DPDK has not started on node ${node}. ${fix}` };
  await configureSwitch(async () => {
    if (!nic) await takeNic(process.env.NODE_ADDRESS ?? '');
    const error = nic && !refusal ? await driveNic(nic, `${address}/${nic.prefixLength}`) : undefined;
    if (error !== undefined) {
      const message = `DPDK cannot drive NIC ${nic?.pciAddress ?? nic?.interface} of node ${node}: ${error}. ${fix}`;
      refusal = { reason: 'NICNotUsable', message };
    }
    await note({ [dpdkKeys.problem]: refusal && problemOf(text, refusal) });
  });
  if (refusal) console.error(refusal.message);
  else await writeFile(started, '');
}

/** Makes the NIC the port of a bridge that has the tunnels' address. @returns what Open vSwitch has against it */
async function driveNic(nic: NonNullable<DpdkSettings['nic']>, cidr: string): Promise<string | undefined> {
  const options = Object.entries(nicOptionsOf(nic)).map(([key, value]) => `options:${key}=${JSON.stringify(value)}`);
  const mtu = nic.pciAddress === undefined ? [] : [`mtu_request=${nic.mtu ?? 1500}`];
  if (nic.interface !== undefined) {
    await run('ip', ['link', 'set', 'dev', nic.interface, 'up']);
    await stopOffloads(nic.interface);
    await shieldNic(nic.interface);
  }
  await vsctl(
    ...['--may-exist', 'add-br', nicBridge],
    ...['--', 'set', 'Bridge', nicBridge, 'datapath_type=netdev', 'fail_mode=standalone'],
    ...['--', '--may-exist', 'add-port', nicBridge, nicPort],
    ...['--', 'set', 'Interface', nicPort, 'type=dpdk', ...options, ...mtu],
  );
  const value = async (column: string) => (await setting('Interface', nicPort, column)).replace(/^(\[\]|")|"$/g, '');
  const [error, mac] = [await value('error'), await value('mac_in_use')];
  if (error !== '' || mac === '') return error || 'it has no MAC address';
  // A virtual function, or the NIC of a virtual machine, sends only from its own address.
  await vsctl('set', 'Bridge', nicBridge, `other_config:hwaddr="${mac}"`);
  await run('ip', ['link', 'set', 'dev', nicBridge, 'up']);
  await run('ip', ['address', 'replace', cidr, 'dev', nicBridge, ...(cidr.includes(':') ? ['nodad'] : [])]);
  return undefined;
}

/** Ends the daemon. The claim stays for the next pod, unless DPDK is no longer wanted. */
export async function stopDpdk(): Promise<void> {
  await rm(started, { force: true });
  await returnNic();
  await switchHasEnded(() => succeeds(appctl(controls.switch, 'exit')));
  await rescueNode();
  // The database may be gone, as in an uninstallation.
  if ((await setting('Open_vSwitch', '.', `external_ids:${dpdkKeys.wanted}`)) === '')
    await forget(dpdkKeys.claim, dpdkKeys.problem);
}

/** For a pod that ends before its daemon has started. */
export const leaveDpdk = (): Promise<unknown> => forget(dpdkKeys.problem);

const forget = (...keys: readonly string[]): Promise<boolean> =>
  succeeds(run('ovs-vsctl', ['--timeout=5', '--no-wait', 'remove', 'Open_vSwitch', '.', 'external_ids', ...keys]));
