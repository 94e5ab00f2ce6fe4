/** Shortens the time for which the kernel keeps the entries of closed TCP connections, and restores the node's own values. */
import type { Log } from '../../../src/log.ts';
import { rememberSetting, undoSetting } from '../host/original-settings.ts';
import { setSysctl } from '../host/sysctl.ts';

/** The states that nf_conncount does not count (`already_closed`), as conntrack(8) names them: after both FINs, and after a RST. */
export const closedStates = ['TIME_WAIT', 'CLOSE'] as const;

/** Not 0: the last packet of a connection still has to find its entry in each later lookup, and may be sent again. */
const SHORT_SECONDS = 1;

const paths = closedStates.map((state) => `netfilter/nf_conntrack_tcp_timeout_${state.toLowerCase()}`);

/** The timeouts of one node. */
export interface ClosedTimeouts {
  /** Entries get the short timeout with their next packet. */
  shorten(): Promise<void>;
  /** Also undoes the change of an agent that was killed. */
  restore(): Promise<void>;
}

/** @param folder the agent's folder */
export const closedTimeouts = (folder: string, log: Log): ClosedTimeouts => ({
  async shorten() {
    for (const path of paths) {
      rememberSetting(folder, path, log);
      await setSysctl(path, SHORT_SECONDS);
    }
  },
  async restore() {
    for (const path of paths) await undoSetting(folder, path, SHORT_SECONDS);
  },
});
