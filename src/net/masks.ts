/** Addresses with masks that need not be prefixes, as OpenFlow can match them. */
import { bitsOf, type Family, formatAddress } from './address.ts';
import type { Cidr } from './cidr.ts';

/**
 * Exactly the addresses of some networks, as few texts of the form `address/mask`. Networks that differ in one bit are merged, so a regular
 * plan such as 10.0.0.0/24, 10.1.0.0/24 … 10.63.0.0/24 needs one text.
 */
export function asMasked(networks: readonly Cidr[], family: Family): readonly string[] {
  const all = (1n << BigInt(bitsOf(family))) - 1n;
  // The keys are text, because V8 hashes only the lowest 64 bits of a BigInt.
  const keyOf = (value: bigint, mask: bigint): string => `${value.toString(16)}/${mask.toString(16)}`;
  const entries = new Map<string, readonly [value: bigint, mask: bigint]>();
  const add = (value: bigint, mask: bigint): unknown => entries.set(keyOf(value, mask), [value, mask]);
  for (const each of networks) if (each.family === family) add(each.first, all - (each.last - each.first));
  for (let bit = 1n; bit < all; bit <<= 1n)
    for (const [key, [value, mask]] of entries)
      if (value & bit && entries.delete(keyOf(value ^ bit, mask))) {
        entries.delete(key);
        add(value ^ bit, mask ^ bit);
      }
  return [...entries.values()].map((entry) => entry.map((value) => formatAddress({ family, value })).join('/'));
}
