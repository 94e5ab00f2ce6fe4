/** How full the kernel's connection table is, and at which shares the agent acts. */
import { readFileSync } from 'node:fs';
import { ignoreMissing } from '../host/sysctl.ts';

/** Milliseconds between two readings. They start no process. */
export const TABLE_POLL_MS = 500;

/** The shares of the table at which each measure begins and ends. Those that refuse no connection come first. */
export const measures = {
  shortTimeouts: { begin: 0.5, end: 0.4 },
  deletion: { begin: 0.6 },
  podLimits: { begin: 0.7, end: 0.6 },
} as const;

/** The table's size, and the share of it that the node's network namespace uses. */
export interface TableUse {
  readonly size: number;
  readonly share: number;
}

/** Reads both; `undefined` while the kernel tracks nothing, or if the table has no limit. */
export function tableUse(): TableUse | undefined {
  const read = (name: string): number => Number(readFileSync(`/proc/sys/net/netfilter/nf_conntrack_${name}`, 'utf8'));
  try {
    const size = read('max');
    return size > 0 ? { size, share: read('count') / size } : undefined;
  } catch (error) {
    return ignoreMissing(error);
  }
}
