/**
 * Nodes know each other's tunnel packets by the source address, and a node gives its address to what it masquerades. So it forwards nothing to the
 * tunnel ports of nodes: a pod could otherwise send into any Vpc.
 */
import { chain, ipOf, quoted, set } from '../../kernel/nft.ts';
import { type Table, table } from '../../kernel/objects.ts';
import { hasFeature } from '../../model/role.ts';
import { bothFamilies, familyOf } from '../../net/address.ts';
import { formatCidr, isInRanges, parseCidrs } from '../../net/cidr.ts';
import { relayUdpPort, tunnelPorts } from '../../net/tunnel.ts';
import type { World } from '../../store/store.ts';
import { configOf } from '../../topology/join-network/join-network.ts';
import type { AgentInputs } from '../facts.ts';
import { encapsulationOf, tunnelAddressOf } from '../host/chassis.ts';
import { isOwnTunnelPort } from '../host/tunnel-guard.ts';
import { addressesOfNodes } from '../services/service-on-node.ts';

/** The first rules of the chain `forward`. */
export function forgedTunnelRules(
  world: World<AgentInputs>,
  node: string,
  interfaces: readonly string[],
): readonly string[] {
  const usesVxlan = encapsulationOf(world, node) === 'VXLAN';
  const ports = [...(usesVxlan ? [tunnelPorts.VXLAN] : []), relayUdpPort, tunnelPorts.Geneve];
  const toPorts = `udp dport ${set(ports.map(String))}`;
  const known = world.derive(addressesOfNodes, '');
  const own = tunnelAddressOf(world, node);
  // In another network than that of the Nodes' addresses, any host may be the other end of a tunnel.
  if (own !== undefined && !known.includes(own))
    return [`${toPorts} iifname ${quoted(interfaces)} drop`, `${toPorts} ct status dnat drop`];
  // OVN takes what pods send to a Node's address there itself, with their own addresses. That leaves Services with such an endpoint.
  return bothFamilies.flatMap((family) => {
    const addresses = known.filter((address) => familyOf(address) === family);
    return addresses.length === 0 ? [] : [`${toPorts} ct status dnat ${ipOf(family)} daddr ${set(addresses)} drop`];
  });
}

/** Where the packets of pods arrive with the reference plugins, Flannel, kube-router, Calico and Cilium. A pod can forge a node's address there. */
const foreignPodInterfaces = [
  'veth*',
  'cni0',
  'flannel*',
  'kube-bridge',
  'cali*',
  'tunl0',
  'vxlan.calico',
  'vxlan-v6.calico',
  'lxc*',
];

/** The table that keeps the pods of another plugin from our tunnel ports. Real tunnel packets are never forwarded. */
export function foreignPodsKernel(
  world: World<AgentInputs>,
  node: string,
): readonly Table[] | ReadonlyMap<string, never> | undefined {
  if (hasFeature(world, 'mainInterface')) return new Map<string, never>();
  const config = configOf(world);
  if (!config) return undefined;
  const ports = [...Object.values(tunnelPorts), relayUdpPort].filter((port) =>
    isOwnTunnelPort(world, encapsulationOf(world, node), port),
  );
  const toPorts = `udp dport ${set(ports.map(String))}`;
  const known = world.derive(addressesOfNodes, '');
  const own = tunnelAddressOf(world, node);
  const destinations = bothFamilies.flatMap((family) => {
    const addresses = known.filter((address) => familyOf(address) === family);
    const nodes = addresses.length === 0 ? [] : [`${ipOf(family)} daddr ${set(addresses)}`];
    if (own === undefined || known.includes(own) || familyOf(own) !== family) return nodes;
    // In another network than that of the Nodes' addresses, any host may be the other end of a tunnel.
    const pods = parseCidrs(config.spec.podCidrs).filter(
      (range) => range.family === family && !isInRanges([range], own),
    );
    return [
      ...nodes,
      pods.length === 0 ? `meta nfproto ${family}` : `${ipOf(family)} daddr != ${set(pods.map(formatCidr))}`,
    ];
  });
  const hook = (name: string): string => `type filter hook ${name} priority filter; policy accept;`;
  return [
    table('subnetes-forged-tunnels', [
      ...chain(
        'from-pods',
        undefined,
        foreignPodInterfaces.map((name) => `iifname "${name}" drop`),
      ),
      ...chain('input', hook('input'), [`${toPorts} jump from-pods`]),
      ...chain(
        'forward',
        hook('forward'),
        destinations.map((match) => `${toPorts} ${match} drop`),
      ),
    ]),
  ];
}
