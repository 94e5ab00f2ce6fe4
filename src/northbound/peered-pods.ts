/** Packets that cross a VpcPeering to pods on physical networks. A route to their range would cut the sender off from the hosts there. */
import type { Family } from '../net/address.ts';
import { formatCidr } from '../net/cidr.ts';
import type { PeeringSide } from '../topology/peerings/peerings.ts';
import { physicalPodsOf } from './pod-switch.ts';
import { groupName, ipOf, type Northbound } from './rows.ts';

/** A match in a router, and the next hop of what it matches. */
export interface WayToPods {
  readonly family: Family;
  readonly match: string;
  readonly nexthop: string;
}

/** From one side to the other, one for each family. Senders that the peering does not offer would get no answer across it. */
export function waysToPhysicalPods(context: Northbound, own: PeeringSide, other: PeeringSide): readonly WayToPods[] {
  return (['ipv4', 'ipv6'] as const).flatMap((family) => {
    const ip = ipOf(family);
    const senders = own.reached.filter((range) => range.family === family).map(formatCidr);
    const there = other.physical.filter(({ range }) => range.family === family);
    if (senders.length === 0 || there.length === 0) return [];
    const pods = new Set(there.map(({ subnet }) => `$${groupName(physicalPodsOf(context, subnet))}_${ip}`));
    const match = [
      `${ip}.src == {${senders.join(', ')}}`,
      `${ip}.dst == {${[...pods].join(', ')}}`,
      ...(other.complete ? [] : [`${ip}.dst == {${there.map(({ range }) => formatCidr(range)).join(', ')}}`]),
    ].join(' && ');
    return [{ family, match, nexthop: other.address[family] }];
  });
}
