/**
 * Nodes know each other's tunnel packets by the source address, and a node gives its address to what it masquerades. So it forwards nothing to the
 * tunnel ports of nodes: a pod could otherwise send into any Vpc.
 */
import { ipOf, quoted, set } from '../../kernel/nft.ts';
import { familyOf } from '../../net/address.ts';
import { relayUdpPort, tunnelPorts } from '../../net/tunnel.ts';
import type { World } from '../../store/store.ts';
import type { AgentInputs } from '../facts.ts';
import { encapsulationOf, tunnelAddressOf } from '../host/chassis.ts';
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
  return (['ipv4', 'ipv6'] as const).flatMap((family) => {
    const addresses = known.filter((address) => familyOf(address) === family);
    return addresses.length === 0 ? [] : [`${toPorts} ct status dnat ${ipOf(family)} daddr ${set(addresses)} drop`];
  });
}
