/** The names of the node's interfaces that depend on the role. */
import { cniVethPrefix, linkDevicePrefixes } from '../../kernel/marks.ts';
import type { Inputs } from '../../model/facts.ts';
import { hasFeature } from '../../model/role.ts';
import type { World } from '../../store/store.ts';
import { routedLinks } from '../../topology/uplinks/provider-networks.ts';

/** How the names of the node's ends of node links begin. */
export const vethPrefixOf = (world: World<Inputs>): string =>
  hasFeature(world, 'cniLinkNames') ? cniVethPrefix : linkDevicePrefixes.veth;

/** The pattern of nftables for all these interfaces. */
export const vethsOf = (world: World<Inputs>): string => `"${vethPrefixOf(world)}*"`;

/** The node's end of a routed uplink. */
export function routedDeviceOf(world: World<Inputs>, network: string): string {
  const { own } = routedLinks(network);
  return hasFeature(world, 'cniLinkNames') ? own.replace(/^sr/, 'cnir') : own;
}
