/** A node's end of the hybrid overlay: what its VXLAN device is like, and whom it sends to. */
import type { HybridOverlayPeer, NodeNetworkHybridOverlay } from '../../api/index.ts';
import { hybridState, hybridVpc } from '../../model/hybrid/hybrid-overlay.ts';
import { remark } from '../../model/verdict.ts';
import { familyOf, parseAddress } from '../../net/address.ts';
import { formatCidr, overlaps, parseCidr } from '../../net/cidr.ts';
import { hybridMacOf } from '../../net/hybrid.ts';
import { tunnelOverhead } from '../../net/tunnel.ts';
import type { Derivation, World } from '../../store/store.ts';
import { internalIPv4, protocols } from '../../topology/hybrid/agents.ts';
import { hybridSpec, rangeOfNode, sharedRange } from '../../topology/hybrid/ranges.ts';
import { configOf } from '../../topology/join-network/join-network.ts';
import { type AgentInputs, local } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';
import { cutBy, hostNetworks } from '../host/host-networks.ts';

/** The device, and what its packet filter must know. */
export interface HybridEnd extends NodeNetworkHybridOverlay {
  readonly port: number;
  /** The largest inner packet, in bytes. */
  readonly mtu: number;
  readonly vpc: string;
  /** The IPv4 range of the shared Subnet. */
  readonly shared: string;
  /** The ranges of all our nodes. */
  readonly nodeCidrs: readonly string[];
  readonly peers: readonly HybridOverlayPeer[];
}

/** The owner of its kernel objects. */
export const hybridOwner = 'hybrid-overlay';

/** The address from which a node sends: that of its tunnels, if the other side can be told so. */
function addressOf(world: World<AgentInputs>, node: string): { address: string; mtu: number } | undefined {
  const agent = world.derive(hybridSpec, '')?.agent;
  const own =
    agent && !protocols[agent].namesAddress ? undefined : world.get('NodeNetwork', node)?.spec.tunnel?.address;
  const present = world.get('Host', local)?.addresses ?? [];
  return [own, internalIPv4(world.get('Node', node))]
    .map((text) => present.find(({ address }) => address === text && familyOf(address) === 'ipv4'))
    .find(Boolean);
}

/** `undefined` if the node has none. */
export const hybridEnd: Derivation<AgentInputs, HybridEnd | undefined> = {
  name: 'hybridEnd',
  compute(world, node) {
    const state = world.derive(hybridState, '');
    if (!state) return undefined;
    const [range, shared] = [world.derive(rangeOfNode, node), world.derive(sharedRange, '')];
    const [vpc, underlay] = [world.derive(hybridVpc, ''), addressOf(world, node)];
    if (!range || !shared || vpc === undefined || !underlay) return undefined;
    const agent = world.derive(hybridSpec, '')?.agent;
    // A node that comes from the other side keeps its MAC address, so the others need not change anything.
    const announced = agent && protocols[agent].macOf(world.get('Node', node)?.hybridAnnotations ?? {});
    const used = world.derive(hostNetworks, node);
    // The status may still list this node as foreign.
    const isOthers = (cidr: string) => !overlaps(parseCidr(cidr) ?? range, range) && !cutBy(cidr, used);
    return {
      address: underlay.address,
      mac: announced ?? hybridMacOf(parseAddress(underlay.address)!),
      cidr: formatCidr(range),
      vni: state.vni,
      port: state.port,
      mtu: Math.min(underlay.mtu, configOf(world)?.spec.mtu ?? underlay.mtu) - tunnelOverhead.VXLAN.ipv4,
      vpc,
      shared: formatCidr(shared),
      nodeCidrs: state.nodeCidrs,
      peers: state.peers
        .map((peer) => ({ ...peer, cidrs: peer.cidrs.filter(isOthers) }))
        .filter(({ cidrs }) => cidrs.length > 0),
    };
  },
};

/** `status.hybridOverlay` of the NodeNetwork. While the kernel refuses a change, what was said stands. */
function hybridReport(world: World<AgentInputs>, node: string): NodeNetworkHybridOverlay | undefined {
  const end = world.derive(hybridEnd, node);
  if (!end) return undefined;
  const kernel = world.get('Kernel', hybridOwner);
  if (!kernel || kernel.problem !== undefined) return world.get('NodeNetwork', node)?.hybridOverlay;
  const { address, mac, cidr, vni } = end;
  return { address, mac, cidr, vni };
}

/** Reports the device, or why a node with a range has none. */
export const hybridHealth: NodeFeature = {
  status: (world, node) => ({ hybridOverlay: hybridReport(world, node) }),
  *findings(world, node) {
    if (world.derive(hybridState, '') && !addressOf(world, node))
      yield remark(
        `The hybrid overlay needs an IPv4 address, and no interface of node ${node} has one as its InternalIP.`,
      );
  },
};
