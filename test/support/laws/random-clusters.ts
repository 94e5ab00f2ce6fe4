// Random RemoteClusters, and peerings with their Vpcs.
import fc from 'fast-check';
import { object } from './objects.ts';

const half = (vpc: string, peer: string) => ({ vpc, peer, cidrs: ['10.7.0.0/24'], peerCidrs: ['10.1.0.0/16'] });
const nodes = [{ address: '203.0.113.1' }, { address: '192.0.2.11' }];

const cluster = (name: string, heard: object | undefined, spec: object = {}) =>
  object({
    kind: 'RemoteCluster',
    metadata: { name },
    spec: { server: 'https://other.example', secret: name, ...spec },
    ...(heard ? { status: { heard: { cluster: name, nodes, ...heard } } } : {}),
  });

const consent = { peerings: [half('a', 'a'), half('b', 'a'), half('a', 'b')] };

/** A cluster that consents to most peerings. */
export const west = cluster('west', consent);

const someCluster = fc
  .tuple(
    fc.constantFrom('west', 'west', 'north'),
    fc.constantFrom<object | undefined>(
      undefined,
      { peerings: [] },
      consent,
      { ...consent, mtu: 1400 },
      { ...consent, encryption: 'Required' },
    ),
    fc.constantFrom<object>({}, { mtu: 1350 }, { placement: { replicas: 1, preferredNodes: ['n2'] } }),
  )
  .map(([name, heard, spec]) => cluster(name, heard, spec));

const somePeering = fc
  .tuple(
    fc.constantFrom('far1', 'far2'),
    fc.constantFrom('a', 'b'),
    fc.constantFrom('a', 'b'),
    fc.constantFrom('west', 'west', 'north'),
    fc.constantFrom(['10.7.0.0/24'], ['10.7.0.0/16', 'fd07::/64'], ['10.1.1.0/24']),
  )
  .map(([name, vpc, peer, other, peerCidrs]) =>
    object({ kind: 'VpcPeering', metadata: { name }, spec: { vpc, peer, cluster: other, peerCidrs } }),
  );

export const someRemoteObject = fc.oneof(someCluster, somePeering, somePeering);

export const someRemoteId = fc.constantFrom(
  'RemoteCluster/west',
  'RemoteCluster/north',
  'VpcPeering/far1',
  'VpcPeering/far2',
);
