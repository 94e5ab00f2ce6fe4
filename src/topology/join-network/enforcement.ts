/**
 * `policyEnforcement: Strict`. A node then sends what it forwards from a second address, so that policies can tell those clients from the node.
 * That address has the same place in the upper half of the join network as the node's own has in the lower half.
 */
import { hasNewBehavior } from '../../model/compatibility.ts';
import type { Inputs } from '../../model/facts.ts';
import { type Address, formatAddress, parseAddress } from '../../net/address.ts';
import type { Cidr } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';
import { isAttachedToNodes, joinCidrsOf } from './join-network.ts';
import { joinPortsIn } from './node-addresses.ts';

/** Whether the NetworkConfig asks for the strict verdict. */
export const wantsStrict: Derivation<Inputs, boolean> = {
  name: 'wantsStrict',
  compute: (world) => hasNewBehavior(world, 'policyEnforcement'),
};

/** How policies read a range that is wider than the join network. */
export type RangeMode = 'Exact' | 'Legacy';

/** The value of `policyRanges` that is in effect. */
export const rangeMode: Derivation<Inputs, RangeMode> = {
  name: 'rangeMode',
  compute: (world) => (hasNewBehavior(world, 'policyRanges') ? 'Exact' : 'Legacy'),
};

const sizeOf = ({ first, last }: Cidr): bigint => last - first + 1n;

/** Whether a node with this address has a second one in these ranges. The last address of a range is the broadcast's. */
export const leavesRoom = (ranges: readonly Cidr[], { family, value }: Address): boolean =>
  ranges.every((range) => range.family !== family || value + sizeOf(range) < range.last);

/**
 * For the controller: the ranges that nodes use for SNAT of what they forward into a Vpc. There are none under the legacy verdict, nor while a node
 * has its own address there. Agents read them from the Vpc's status.
 */
export const forwardedRanges: Derivation<Inputs, readonly Cidr[]> = {
  name: 'forwardedRanges',
  compute(world, vpc) {
    const join = world.derive(wantsStrict, '') ? joinCidrsOf(world, vpc) : [];
    if (join.length === 0 || join.some((cidr) => sizeOf(cidr) < 8n)) return [];
    const ranges = join.map((cidr) => ({ ...cidr, first: cidr.first + sizeOf(cidr) / 2n, prefix: cidr.prefix + 1 }));
    const taken = world.derive(joinPortsIn, vpc).flatMap(({ addresses }) => addresses);
    return taken.every((address) => leavesRoom(ranges, address)) ? ranges : [];
  },
};

/** Whether a Vpc is attached to the nodes and has the strict verdict. */
export const hasStrictEntryPoints = (world: World<Inputs>, vpc: string): boolean =>
  world.derive(forwardedRanges, vpc).length > 0;

/** Whether the policies of a Vpc have the strict verdict. */
export const isStrictIn = (world: World<Inputs>, vpc: string): boolean =>
  world.derive(wantsStrict, '') && (hasStrictEntryPoints(world, vpc) || !world.derive(isAttachedToNodes, vpc));

/** The address from which a node forwards, by its own in the join network; `undefined` without a range of that family. */
export function forwardingAddress(ranges: readonly Cidr[], own: string): string | undefined {
  const address = parseAddress(own);
  const range = ranges.find(({ family }) => family === address?.family);
  return address && range && formatAddress({ ...address, value: address.value + sizeOf(range) });
}
