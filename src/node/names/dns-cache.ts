/** Reports the addresses of NodeLocal DNSCache, from which the controller concludes whether the pods' DNS queries bypass the agent. */
import { local } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';

/** The cache puts the addresses on which it listens on a dummy interface with this name. */
export const dnsCacheDevice = 'nodelocaldns';

/** Entries of `status.dnsCacheAddresses`. */
const MAX_ADDRESSES = 8;

export const dnsCacheHealth: NodeFeature = {
  status(world) {
    const addresses = world.get('Host', local)?.dnsCacheAddresses ?? [];
    return { dnsCacheAddresses: addresses.length > 0 ? addresses.slice(0, MAX_ADDRESSES) : undefined };
  },
};
