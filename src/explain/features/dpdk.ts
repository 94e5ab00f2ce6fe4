/** What people see of DPDK. What keeps a node from it is among the objects that are not Ready. */

import { findCondition, type NodeNetwork, type NodeNetworkDPDKStatus } from '../../api/index.ts';
import type { FeatureView } from '../feature-view.ts';
import { marked } from '../lines.ts';

/** A node that forwards with DPDK. */
export interface DpdkStatus extends NodeNetworkDPDKStatus {
  readonly node: string;
  /** What to do, if it runs with earlier settings. */
  readonly restart?: string;
}

/** The summary is absent if no node uses DPDK. */
export const dpdkView: FeatureView<{ readonly dpdk?: readonly DpdkStatus[] }> = {
  status: {
    kinds: ['NodeNetwork'],
    read(listing) {
      const dpdk = dpdkOf(listing.all('NodeNetwork'));
      return dpdk.length > 0 ? { dpdk } : {};
    },
    lines: ({ dpdk = [] }) => dpdkLines(dpdk),
  },
};

/** Nodes that get a line of their own. */
const shownNodes = 5;

/** The nodes among these that have DPDK. */
export const dpdkOf = (networks: readonly NodeNetwork[]): readonly DpdkStatus[] =>
  networks.flatMap(({ metadata, status }) => {
    const ready = findCondition(status?.conditions, 'Ready');
    const restart = ready?.reason === 'RestartNeeded' ? { restart: ready.message } : {};
    return status?.dpdk ? [{ node: metadata.name, ...status.dpdk, ...restart }] : [];
  });

/** Their lines, those that need a restart first. */
export function dpdkLines(nodes: readonly DpdkStatus[]): readonly string[] {
  const lines = [...nodes.filter(({ restart }) => restart), ...nodes.filter(({ restart }) => !restart)]
    .slice(0, shownNodes)
    .map(({ node, version, cores, nic, restart }) => {
      const parts = [version && `version ${version}`, cores && `CPU ${cores.join(' ')}`, nic && `NIC ${nic}`];
      const text = `DPDK on ${node}: ${parts.filter(Boolean).join(', ')}`;
      return restart === undefined ? marked('ok', text) : marked('warning', `${text}; ${restart}`);
    });
  return nodes.length > shownNodes ? [...lines, `    and on ${nodes.length - shownNodes} more`] : lines;
}
