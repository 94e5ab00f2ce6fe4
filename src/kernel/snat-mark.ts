/**
 * The bit of a packet's mark (skb) for connections whose client gets SNAT on the node. kube-proxy uses the same one, so other programs leave it alone.
 * It is cleared before the packet leaves, because a tunnel would copy it to its own packets.
 */

/** The statement of nftables that sets the bit. */
export const mark = 'meta mark set meta mark | 0x4000';

/** The statement that clears it. */
export const unmark = 'meta mark set meta mark & 0xffffbfff';

/** Matches packets that have it. */
export const isMarked = 'meta mark & 0x4000 == 0x4000';
