/**
 * What the agent and the two pods of the bundled Open vSwitch tell each other about DPDK, in `Open_vSwitch.external_ids`. So a node that boots
 * needs no API server for it. Keys and values are stored on nodes: a later release must read them.
 */
import type { NodeNetworkDPDK, NodeNetworkSpec } from '../api/index.ts';

/** The DaemonSet whose ovs-vswitchd has DPDK, and its component. */
export const dpdkProgram = 'openvswitch-dpdk';

export const dpdkKeys = {
  /** The {@link DpdkSettings} that the node shall have. The agent writes this key, and the pods the others. */
  wanted: 'subnetes-dpdk',
  /** Those for which the database is configured. */
  running: 'subnetes-dpdk-running',
  /** A {@link DpdkProblem}. */
  problem: 'subnetes-dpdk-problem',
  /** While it is there, the usual pod starts no ovs-vswitchd. Each start of the other pod writes another value. */
  claim: 'subnetes-dpdk-claim',
  /** `netdev` or `system`, on a node that has ever switched. */
  datapath: 'subnetes-switched-datapath',
} as const;

/** `spec.dpdk`, with the address of its NIC. */
export type DpdkSettings = NodeNetworkDPDK & { readonly address?: string };

/** Why some settings are not in effect. */
export interface DpdkProblem {
  /** Their text. */
  readonly settings: string;
  readonly reason: 'DPDKPending' | 'DPDKUnavailable' | 'HugePagesMissing' | 'NICNotUsable';
  readonly message: string;
}

/** The settings of a spec as JSON. Equal settings give the same text. */
export function dpdkText({ dpdk, tunnel }: NodeNetworkSpec): string | undefined {
  if (!dpdk) return undefined;
  const { cores, memoryGiB, maxSleepMicroseconds, nic } = dpdk;
  return JSON.stringify({
    cores: [...cores].sort((a, b) => a - b),
    memoryGiB,
    maxSleepMicroseconds,
    nic: nic && Object.fromEntries(Object.entries(nic).sort(([a], [b]) => (a < b ? -1 : 1))),
    address: nic && tunnel?.address,
  });
}

/** The value of a key; `undefined` if it is absent or damaged. */
export function parsed<T extends DpdkSettings | DpdkProblem>(text: string | undefined): Partial<T> | undefined {
  try {
    const value: unknown = JSON.parse(text ?? '');
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

/** How a person restarts the ovs-vswitchd that has DPDK. */
export const dpdkRestart = (node: string): string =>
  `kubectl -n subnetes-system delete pod -l app.kubernetes.io/component=${dpdkProgram} --field-selector spec.nodeName=${node}`;
