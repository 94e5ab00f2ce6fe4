// The pods that random policies are written for (test/support/expect/random-policies.ts), with all connections among them and with a host outside.

import type { ManifestObject } from '../../../src/manifests/documents.ts';
import type { Flow, FlowEnd } from '../../../src/model/flows/flow.ts';
import type { Connection, End } from '../../support/expect/policy-oracle.ts';
import { flow } from '../../support/flows/samples.ts';

const namespaces: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  x: { team: 'a' },
  y: { team: 'b' },
  z: {},
};

const pods = Object.entries(namespaces)
  .flatMap(([namespace, labels]) => ['a', 'b', 'c'].map((name) => ({ namespace, name, namespaceLabels: labels })))
  .map(({ namespace, name, namespaceLabels }, index) => ({
    namespace,
    name,
    address: `10.244.0.${20 + index}`,
    namespaceLabels: { ...namespaceLabels, 'kubernetes.io/metadata.name': namespace },
    labels: { app: name, ...(index % 2 === 0 ? { tier: 'front' } : {}) },
    namedPorts: [
      { name: 'web', protocol: 'TCP', port: name === 'c' ? 8081 : 8080 },
      { name: 'dns', protocol: 'UDP', port: 8080 },
    ],
  }));

export const tableAddresses: readonly string[] = pods.map(({ address }) => address);

export const tableObjects: readonly ManifestObject[] = [
  ...Object.entries(namespaces).map(([name, labels]) => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels },
  })),
  ...pods.map(({ namespace, name, labels, namedPorts }) => {
    const ports = namedPorts.map(({ port, ...rest }) => ({ ...rest, containerPort: port }));
    const spec = { containers: [{ name: 'main', image: 'main', ports }] };
    return { apiVersion: 'v1', kind: 'Pod', metadata: { namespace, name, labels }, spec };
  }),
];

const ends: readonly { readonly text: string; readonly end: End; readonly observed: FlowEnd }[] = [
  ...pods.map((pod) => {
    const { namespace, name, address, labels } = pod;
    const observed = { kind: 'Pod', namespace, name, address, labels } as const;
    return { text: `${namespace}/${name}`, end: { address, pod }, observed };
  }),
  { text: '192.0.2.7', end: { address: '192.0.2.7' }, observed: { kind: 'Address', address: '192.0.2.7' } },
];

const served = [
  { protocol: 'TCP', port: 8080 },
  { protocol: 'TCP', port: 8081 },
  { protocol: 'UDP', port: 8080 },
  { protocol: 'SCTP', port: 8080 },
] as const;

/** Each connection for the oracle, as a flow, and as a text. */
export const tableConnections: readonly { connection: Connection; flow: Flow; text: string }[] = ends.flatMap((from) =>
  ends
    .filter((to) => to !== from)
    .flatMap((to) =>
      served.map(({ protocol, port }) => ({
        connection: { from: from.end, to: to.end, protocol, port },
        flow: flow(from.observed, to.observed, port, { protocol }),
        text: `${from.text} ${to.text} ${protocol} ${port}`,
      })),
    ),
);
