/** The names of the node's interfaces that depend on the role. */
import { cniCablePrefix, linkDevicePrefixes } from '../../kernel/marks.ts';
import type { Inputs } from '../../model/facts.ts';
import { hasFeature } from '../../model/role.ts';
import type { World } from '../../store/store.ts';
import { routedLinks } from '../../topology/uplinks/provider-networks.ts';

/** How the names of the node's ends of node links begin. */
export const cablePrefixOf = (world: World<Inputs>): string =>
  hasFeature(world, 'cniLinkNames') ? cniCablePrefix : linkDevicePrefixes.cable;

/** The pattern of nftables for all these interfaces. */
export const cablesOf = (world: World<Inputs>): string => `"${cablePrefixOf(world)}*"`;

/** The node's end of a routed uplink. */
export function routedDeviceOf(world: World<Inputs>, network: string): string {
  const { own } = routedLinks(network);
  return hasFeature(world, 'cniLinkNames') ? own.replace(/^sr/, 'cnir') : own;
}
