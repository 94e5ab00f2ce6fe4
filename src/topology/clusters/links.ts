/** Links to other clusters: the peerings to which both consent, and the order in which border nodes carry them. */
import type { ClusterOfferPeering, NodeNetworkPeering, VpcPeeringTunnel } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { borderPortName } from '../../model/port-names.ts';
import { familyOf } from '../../net/address.ts';
import { innerAddress, linkKey, linkRoom } from '../../net/cluster-link.ts';
import type { Derivation, World } from '../../store/store.ts';
import { nodeOfChassis } from '../gateways/gateway-placement.ts';
import { isImpaired, rankOf } from '../health/fitness.ts';
import { silentStandby } from '../health/silent-standby.ts';
import { remotePeering } from '../peerings/peerings.ts';
import type { RemotePeering } from '../peerings/remote.ts';
import { type BorderNode, borderNodes } from './border-nodes.ts';
import { LEAST_MTU, networkMtu, podMtu } from './offer.ts';
import { agreement, remote } from './remote-clusters.ts';
import { remoteNodes } from './remote-nodes.ts';

/** A peering whose mirror image the other cluster has offered. */
export interface ClusterLink {
  readonly peering: RemotePeering;
  /** The name of this cluster. */
  readonly own: string;
  readonly mirror: ClusterOfferPeering;
  readonly isEncrypted: boolean;
  /** The largest packet of a pod that passes. */
  readonly mtu: number;
}

/** The link of a VpcPeering; `undefined` without the consent of both, or while they do not agree on encryption. */
export const clusterLink: Derivation<Inputs, ClusterLink | undefined> = {
  name: 'clusterLink',
  compute(world, name) {
    const peering = world.derive(remotePeering, name);
    const other = peering && world.derive(remote, peering.cluster);
    if (!peering || !other?.heard) return undefined;
    const mirror = other.heard.peerings.find(({ vpc, peer }) => vpc === peering.peer && peer === peering.vpc);
    const agreed = agreement(world, other);
    if (!mirror || typeof agreed !== 'string') return undefined;
    const isEncrypted = agreed === 'Encrypted';
    const nodes = [...other.heard.nodes, ...world.derive(borderNodes, other.name)];
    const family = nodes.some(({ address }) => familyOf(address) === 'ipv6') ? 'ipv6' : 'ipv4';
    const network = Math.min(world.derive(networkMtu, other.name), other.heard.mtu ?? Infinity);
    // On a smaller network the tunnels' packets travel in fragments.
    const room = Math.max(LEAST_MTU, linkRoom(network, family, isEncrypted));
    const mtu = Math.min(room, podMtu(world, peering.vpc) ?? room, mirror.mtu ?? room);
    return { peering, own: other.own, mirror, isEncrypted, mtu };
  },
};

/** A border node of one peering. */
export interface Carrier extends BorderNode {
  /** What its agent reports; `undefined` until the bridge is in place. */
  readonly state: NodeNetworkPeering | undefined;
}

/** The node whose chassis has claimed the link, dead or alive. Until the southbound database has been read, the one in the status. */
function claimant(world: World<Inputs>, name: string): string | undefined {
  if (!world.get('Database', 'southbound')?.schema) return world.get('VpcPeering', name)?.wasOn;
  const chassis = world.get('GatewayPort', borderPortName(name))?.chassis;
  return chassis === undefined ? undefined : world.derive(nodeOfChassis, chassis);
}

const works = ({ state }: Carrier): boolean => state?.settled === true && state.reached.length > 0;

/**
 * The border nodes in the order in which they take over. A node that has taken over stays first, because one that returns draws the packets
 * before its ovn-controller is ready for them (docs/decisions/clusters.md). Only steady claims and settled reports change the order: it decides the claim, so
 * following each claim at once could move the link back and forth.
 */
export const carriers: Derivation<Inputs, readonly Carrier[]> = {
  name: 'linkCarriers',
  compute(world, name) {
    const cluster = world.derive(remotePeering, name)?.cluster;
    if (cluster === undefined) return [];
    const isEncrypted = world.derive(clusterLink, name)?.isEncrypted;
    const nodes = world.derive(borderNodes, cluster).map((node): Carrier => {
      const state = world.get('NodeNetwork', node.name)?.border?.peerings.find((each) => each.name === name);
      // Without its agent, such a node would go on sending clear packets.
      return { ...node, state: isEncrypted && state?.clear ? undefined : state };
    });
    const best = Math.min(...nodes.filter(works).map(({ fitness }) => rankOf(fitness)));
    const hasRelief = nodes.some((node) => works(node) && !isImpaired(node.fitness));
    const isRelieved = (node: Carrier): boolean =>
      hasRelief && (rankOf(node.fitness) > best || !node.state || (node.state.settled === true && !works(node)));
    const active = world.get('GatewayPort', borderPortName(name))?.isSteady ? claimant(world, name) : undefined;
    const order = [
      ...nodes.filter((node) => node.name === active),
      ...(world.get('VpcPeering', name)?.tunnel?.nodes ?? []),
      ...nodes,
    ].map((node) => node.name);
    return nodes.sort(
      (a, b) => Number(isRelieved(a)) - Number(isRelieved(b)) || order.indexOf(a.name) - order.indexOf(b.name),
    );
  },
};

/** The carriers in the OVN group. A broken one leaves it when another works, because a chassis that reaches no other member claims nothing. */
export function groupMembers(world: World<Inputs>, name: string): readonly Carrier[] {
  const bridged = world.derive(carriers, name).filter(({ state }) => state);
  const hasRelief = bridged.some((node) => works(node) && !isImpaired(node.fitness));
  const members = bridged.filter(({ fitness }) => !hasRelief || fitness.grade !== 'broken');
  const silent = silentStandby(world, borderPortName(name), members);
  return members.filter((node) => node.name !== silent);
}

/** Where a link is, and whether it carries packets. */
export interface LinkActivity {
  /** The border node that has claimed it. */
  readonly node: string | undefined;
  /** Whether that node has a BFD session with a border node of the other cluster. */
  readonly isUp: boolean;
}

/** The activity of a VpcPeering's link. */
export const linkActivity: Derivation<Inputs, LinkActivity> = {
  name: 'linkActivity',
  compute(world, name) {
    const nodes = world.derive(clusterLink, name) ? world.derive(carriers, name).filter(({ state }) => state) : [];
    // No southbound database is configured: assume the node where the link should be.
    const active = world.get('Database', 'southbound') ? claimant(world, name) : nodes[0]?.name;
    const node = nodes.find((each) => each.name === active);
    return { node: node?.name, isUp: (node?.state?.reached.length ?? 0) > 0 };
  },
};

/** What agents must know of a link. */
export function tunnelOf(world: World<Inputs>, { peering, own, isEncrypted, mtu }: ClusterLink): VpcPeeringTunnel {
  return {
    key: linkKey({ cluster: own, vpc: peering.vpc }, { cluster: peering.cluster, vpc: peering.peer }),
    mtu,
    ...(isEncrypted ? { encrypted: true } : {}),
    nodes: world
      .derive(carriers, peering.name)
      .map(({ name, address }) => (isEncrypted ? { name, innerAddress: innerAddress(own, address) } : { name })),
    remotes: world.derive(remoteNodes, peering.cluster).usable,
  };
}
