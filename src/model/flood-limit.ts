/**
 * How many interfaces of one Subnet a node can have. Open vSwitch drops a packet whose translation needs more than 4,096 resubmits
 * (`MAX_RESUBMITS` in ofproto-dpif-xlate.c), and OVN spends about 22 on each local port that it floods a packet to, and 25 on a Gateway's.
 */

/** About the most ports that a flood reaches. The exact number depends on OVN's release and on the features of the Subnet. */
const MOST_PORTS = 180;

/** The number from which a node warns. */
export const CROWDED_PORTS = 150;

const MOST_NAMES = 3;

function named(noun: string, names: readonly string[]): string {
  const more = names.length > MOST_NAMES ? ` and ${names.length - MOST_NAMES} more` : '';
  return `${noun}${names.length === 1 ? '' : 's'} ${names.slice(0, MOST_NAMES).join(', ')}${more}`;
}

/** The warning, with its fix. */
export const floodWarning = (nodes: readonly string[], subnets: readonly string[]): string =>
  `At least ${CROWDED_PORTS} interfaces on ${named('node', nodes)} are in ${named('Subnet', subnets)}. With more than about ${MOST_PORTS} in one Subnet, a node drops its broadcasts and multicast, including ARP requests. Spread the pods or Gateways over more Subnets, or lower the kubelet's maxPods.`;
