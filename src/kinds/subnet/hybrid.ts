/** The rows of the Subnet that foreign nodes share. OVN hands packets for their ranges to the sender's own node, whose kernel does the VXLAN. */
import type { Inputs } from '../../model/facts.ts';
import { hybridSubnet, peerRanges } from '../../model/hybrid/hybrid-overlay.ts';
import { ownNodes } from '../../model/hybrid/own-nodes.ts';
import { familyOf } from '../../net/address.ts';
import { formatCidr } from '../../net/cidr.ts';
import { peerRangesSetOf, toPeers } from '../../northbound/hybrid.ts';
import { aclPlaces } from '../../northbound/priorities.ts';
import { groupName, joinSwitchOf, map, type Northbound, routerOf, row } from '../../northbound/rows.ts';
import type { Row } from '../../reconcile/output.ts';
import type { Derivation, World } from '../../store/store.ts';
import { hasNodePorts } from '../../topology/addressing/join-network.ts';
import { routerPriority } from '../../topology/egress/priorities.ts';

const rangesIn = (world: World<Inputs>, subnet: string): readonly string[] =>
  world.derive(hybridSubnet, '') === subnet ? world.derive(peerRanges, '').map(({ range }) => formatCidr(range)) : [];

/** `options:arp_proxy` of the switch's port at the router. Pods take foreign pods for neighbours, so the router answers for them. */
export const arpProxy = (world: World<Inputs>, subnet: string): string | undefined =>
  rangesIn(world, subnet).join(' ') || undefined;

/** A node's IPv4 address in a join network. A derivation of its own, so that other changes of the NodeNetwork concern no Subnet. */
const joinAddress: Derivation<Inputs, string | undefined, [node: string, vpc: string]> = {
  name: 'joinIPv4Address',
  compute: (world, node, vpc) =>
    world
      .get('NodeNetwork', node)
      ?.attachments.find((each) => each.vpc === vpc)
      ?.addresses?.find((each) => familyOf(each) === 'ipv4'),
};

/** The rows; none for other Subnets, or while no peer is connected. */
export function hybridRows(context: Northbound, world: World<Inputs>, subnet: string, vpc: string): readonly Row[] {
  const ranges = rangesIn(world, subnet);
  if (ranges.length === 0 || !world.derive(hasNodePorts, vpc)) return [];
  const owner = `Subnet/${subnet}`;
  const name = groupName(peerRangesSetOf(context, subnet));
  // The two directions of a connection can pass different nodes, and the join switch would drop what it has seen only half of.
  const untracked = (direction: string, end: string): Row => {
    const columns = { ...aclPlaces.hybrid, direction, match: `ip4.${end} == $${name}`, action: 'allow-stateless' };
    return row(context, 'ACL', owner, `hybrid/${direction}`, columns, joinSwitchOf(context, vpc));
  };
  const policies = world.derive(ownNodes, '').flatMap((node) => {
    const nexthop = world.derive(joinAddress, node, vpc);
    if (nexthop === undefined) return [];
    const match = toPeers(context, subnet, vpc, node);
    const columns = { priority: routerPriority.hybrid, match, action: 'reroute', nexthops: new Set([nexthop]) };
    return [row(context, 'Logical_Router_Policy', owner, `hybrid/${node}`, columns, routerOf(context, vpc))];
  });
  return [
    row(context, 'Address_Set', owner, 'hybrid', { name, addresses: new Set(ranges), external_ids: map({ subnet }) }),
    untracked('from-lport', 'src'),
    untracked('to-lport', 'dst'),
    ...policies,
  ];
}
