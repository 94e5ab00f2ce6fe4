/**
 * The ranges of nodes in the shared Subnet. The other side knows one range for each node, so a pod's address comes from the `podCIDR` of its node.
 * This follows the spec and not the status: a range is kept free before its node is connected.
 */

import type { HybridOverlay } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { isForeign, ownNodes } from '../../model/own-nodes.ts';
import { hasFeature } from '../../model/role.ts';
import { type Cidr, formatCidr, gaps, parseCidr, type Range } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';
import { configOf } from '../join-network/join-network.ts';

/** What the admin has written. */
export const hybridSpec: Derivation<Inputs, HybridOverlay | undefined> = {
  name: 'hybridSpec',
  compute: (world) => (hasFeature(world, 'hybridOverlay') ? configOf(world)?.spec.hybridOverlay : undefined),
};

/** The IPv4 range of the shared Subnet. */
export const sharedRange: Derivation<Inputs, Cidr | undefined> = {
  name: 'sharedRange',
  compute(world) {
    const name = world.derive(hybridSpec, '')?.subnet;
    const cidrs = name === undefined ? [] : (world.get('Subnet', name)?.spec.cidrs ?? []);
    return cidrs.map(parseCidr).find((cidr) => cidr?.family === 'ipv4');
  },
};

/** A range, if it is a part of the shared one and not all of it. */
export function insideShared(world: World<Inputs>, text: string | undefined): Cidr | undefined {
  const [shared, range] = [world.derive(sharedRange, ''), parseCidr(text ?? '')];
  if (!shared || range?.family !== 'ipv4' || range.prefix <= shared.prefix) return undefined;
  return shared.first <= range.first && range.last <= shared.last ? range : undefined;
}

/** The `podCIDR` of a node, if the shared Subnet contains it. */
export const rangeOfNode: Derivation<Inputs, Cidr | undefined> = {
  name: 'rangeOfNode',
  compute: (world, node) => insideShared(world, world.get('Node', node)?.podCidr),
};

/** The ranges of our nodes. */
export const ownRanges = (world: World<Inputs>): readonly Cidr[] =>
  world.derive(ownNodes, '').flatMap((node) => world.derive(rangeOfNode, node) ?? []);

/** What foreign nodes and endpoints have or ask for. */
const othersRanges: Derivation<Inputs, readonly Cidr[]> = {
  name: 'othersRanges',
  compute: (world) => [
    ...world.all('Node').flatMap((node) => (world.derive(isForeign, node) && world.derive(rangeOfNode, node)) || []),
    ...(world.derive(hybridSpec, '')?.endpoints ?? [])
      .flatMap(({ cidrs }) => cidrs)
      .flatMap((text) => insideShared(world, text) ?? []),
  ],
};

/** The first address of a node's range is that of its device. Other programs take the last for a broadcast address. */
const hostsOf = ({ family, first, last }: Cidr): Range => ({ family, first: first + 1n, last: last - 1n });

/** Where new IPv4 addresses may come from, in order of preference. */
export interface AddressRoom {
  readonly ranges: readonly Range[];
  /** Present if that is the range of one node. */
  readonly node?: { readonly name: string; readonly cidr: string };
}

/**
 * The room for a new address in a Subnet; `undefined` unless that is the shared one.
 * @param node that of the pod, if the address is for one
 * @param isPooled whether it comes from a pool, which may be anywhere
 */
export function addressRoom(
  world: World<Inputs>,
  subnet: string,
  node: string | undefined,
  isPooled: boolean,
): AddressRoom | undefined {
  const shared = world.derive(hybridSpec, '')?.subnet === subnet ? world.derive(sharedRange, '') : undefined;
  if (!shared) return undefined;
  const own = node === undefined ? undefined : world.derive(rangeOfNode, node);
  // An endpoint that asks for a part of a node's range is refused, and takes nothing away.
  if (node !== undefined && own && !isPooled)
    return { ranges: [hostsOf(own)], node: { name: node, cidr: formatCidr(own) } };
  const ours = ownRanges(world);
  const rest = gaps(shared, [...ours, ...world.derive(othersRanges, '')]);
  // Foreign pods reach an address only in the range of a node. The pods of a node without a range must not use up those of the others.
  const preferred = node !== undefined && !isPooled ? [] : [...(own ? [own] : []), ...ours];
  return { ranges: [...preferred.map(hostsOf), ...rest] };
}
