/**
 * Hosts that a probed pod of a private Vpc hides from its kubelet. A node can't tell a probe from another connection of the kubelet's control
 * group to the same address and port, so the pod answers both.
 */

import { parseHostNetworks } from '../../model/addressing/host-networks.ts';
import type { Inputs } from '../../model/facts.ts';
import { parseAddress } from '../../net/address.ts';
import { contains } from '../../net/cidr.ts';
import { privateRanges } from '../../net/private-ranges.ts';
import type { World } from '../../store/store.ts';

/** What to say if one of a pod's addresses is likely to be a host's too; else empty. */
export function shadowNote(
  world: World<Inputs>,
  { node, probePorts = [] }: Inputs['Pod'],
  addresses: readonly string[],
): string {
  if (probePorts.length === 0) return '';
  const used = parseHostNetworks(world.get('NodeNetwork', node)?.hostNetworks ?? []);
  for (const text of addresses) {
    const address = parseAddress(text);
    if (!address) continue;
    const network = used.find(({ range }) => contains(range, address));
    if (!network && privateRanges.some((range) => contains(range, address))) continue;
    // The network's own range is not named: tenants read this.
    const where = network ? 'is in a network that its node uses' : 'is no private address';
    return `${text} ${where}. On port ${probePorts.join(' and ')}, the kubelet of node ${node} and its plugins reach this pod instead of a host with that address. If they need that host, use exec probes or another port.`;
  }
  return '';
}
