/** The rows of the Subnet that foreign nodes share. OVN hands packets for their ranges to the sender's own node, whose kernel does the VXLAN. */
import type { Inputs } from '../../model/facts.ts';
import { hybridSubnet, peerRanges } from '../../model/hybrid/hybrid-overlay.ts';
import { formatCidr } from '../../net/cidr.ts';
import { peerRangesSetOf } from '../../northbound/hybrid.ts';
import { aclPriorities } from '../../northbound/priorities.ts';
import { groupName, joinSwitchOf, map, type Northbound, row } from '../../northbound/rows.ts';
import type { Row } from '../../reconcile/output.ts';
import type { World } from '../../store/store.ts';
import { isAttachedToNodes } from '../../topology/join-network/join-network.ts';

const rangesIn = (world: World<Inputs>, subnet: string): readonly string[] =>
  world.derive(hybridSubnet, '') === subnet ? world.derive(peerRanges, '').map(({ range }) => formatCidr(range)) : [];

/** `options:arp_proxy` of the switch's port at the router. Pods take foreign pods for neighbours, so the router answers for them. */
export const arpProxy = (world: World<Inputs>, subnet: string): string | undefined =>
  rangesIn(world, subnet).join(' ') || undefined;

/** The rows; none for other Subnets, or while no peer is connected. */
export function hybridRows(context: Northbound, world: World<Inputs>, subnet: string, vpc: string): readonly Row[] {
  const ranges = rangesIn(world, subnet);
  if (ranges.length === 0 || !world.derive(isAttachedToNodes, vpc)) return [];
  const owner = `Subnet/${subnet}`;
  const name = groupName(peerRangesSetOf(context, subnet));
  // The two directions of a connection can pass different nodes, and the join switch would drop what it has seen only half of.
  const untracked = (direction: string, end: string): Row => {
    const columns = { ...aclPriorities.hybrid, direction, match: `ip4.${end} == $${name}`, action: 'allow-stateless' };
    return row(context, 'ACL', owner, `hybrid/${direction}`, columns, joinSwitchOf(context, vpc));
  };
  return [
    row(context, 'Address_Set', owner, 'hybrid', { name, addresses: new Set(ranges), external_ids: map({ subnet }) }),
    untracked('from-lport', 'src'),
    untracked('to-lport', 'dst'),
  ];
}
