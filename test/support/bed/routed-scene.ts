// Routed Gateways of two private Vpcs in a scene with BGP: red prefers n1, and blue n2. Each Vpc has a server on n3 with a floating address.
import { ip, namespaceNamed, subnet, vpc } from '../expect/objects.ts';
import { serveWhoAsks } from '../packets/who-asks.ts';
import { type BGPScene, bgpPeer } from './bgp-scene.ts';
import type { RunningPod } from './cluster.ts';

const apiVersion = 'subnetes.io/v1alpha1';

/** The addresses of each Gateway, and the floating ones of its server. */
export const addresses = {
  red: { own: ['192.0.2.10', 'fd02::10'], floating: ['192.0.2.110', 'fd02::110'] },
  blue: { own: ['192.0.2.20', 'fd02::20'], floating: ['192.0.2.220', 'fd02::220'] },
} as const;

/** The ranges of the Subnets of both Vpcs. */
export const inside = ['10.70.0.0/24', 'fd70::/64'] as const;

/** An External Subnet on the routed ProviderNetwork. The node has the first address of each range. */
export const routedSubnet = (name: string, cidrs: readonly string[]) => ({
  apiVersion,
  kind: 'Subnet',
  metadata: { name },
  spec: {
    type: 'External',
    physical: { providerNetwork: 'routed' },
    cidrs,
    gateways: cidrs.map((cidr) => cidr.replace(/0?\/.*/, '1')),
    allowedNamespaces: { from: 'All' },
  },
});

/** A Gateway that prefers these nodes. */
export const routedGateway = (name: string, of: string, external: object, preferredNodes: readonly string[]) => ({
  apiVersion,
  kind: 'Gateway',
  metadata: { name },
  spec: { vpc: of, external, placement: { replicas: 3, preferredNodes } },
});

/** Creates all of it, and returns the servers of red and blue. They answer on port 8080 with the address of their client. */
export async function addRoutedGateways({ cluster }: BGPScene, peer: object = {}): Promise<readonly RunningPod[]> {
  const names = ['red', 'blue'] as const;
  await cluster.bed.external.underlayHost.from('sysctl', [
    '-qw',
    'net.ipv4.ip_forward=1',
    'net.ipv6.conf.all.forwarding=1',
  ]);
  await cluster.namespaces(...names);
  await cluster.apply(
    { apiVersion, kind: 'ProviderNetwork', metadata: { name: 'routed' }, spec: { uplinks: [{ routed: true }] } },
    routedSubnet('outside', ['192.0.2.0/24', 'fd02::/64']),
    bgpPeer('fabric', { announce: [{ subnet: 'outside' }], ...peer }),
    ...names.flatMap((name) => [
      vpc(name),
      routedGateway(
        name,
        name,
        { subnet: 'outside', addresses: addresses[name].own },
        name === 'red' ? ['n1', 'n2'] : ['n2', 'n3'],
      ),
      subnet(name, name, inside, { ...namespaceNamed(name), egress: { mode: 'Centralized', gateways: [name] } }),
      ip('server', name, 'outside', {
        floating: true,
        addresses: addresses[name].floating,
        target: { kind: 'Pod', name: 'server' },
      }),
    ]),
  );
  for (const name of names) await cluster.wait(`vsub/${name}`, undefined, 60);
  const pods = await Promise.all(names.map((namespace) => cluster.runPod('server', { node: 'n3', namespace })));
  await Promise.all(pods.map(({ netns }) => serveWhoAsks(cluster.bed.manifest, netns, 8080)));
  return pods;
}
