/** Ends the wait of the node's report for the agent's checks. While pods keep arriving, some check is always open. */
import { isChecked, isConnecting } from '../../../src/kinds/node-network/agent-report.ts';
import { local } from '../../../src/node/facts.ts';
import type { Core, Task } from '../task.ts';

/** Milliseconds for which the report waits. */
const WAIT_MS = 10_000;

/**
 * The task. A starting agent reports an unreachable Open vSwitch after the same time. For its first checks it waits without a limit, because its
 * predecessor's report knows more than it does.
 */
export function reportDeadline({ node, facts, followed }: Core): Task {
  let timer: NodeJS.Timeout | undefined;
  let wasChecked = false;
  let isOverdue = false;
  const set = (now: boolean): void => {
    if (now !== isOverdue) facts('ReportOverdue')(local, now ? { active: true } : undefined);
    isOverdue = now;
  };
  followed.add(
    'open checks',
    (world) => (isConnecting(world) ? 'connecting' : isChecked(world, node) ? 'done' : 'open'),
    (state) => {
      clearTimeout(timer);
      set(false);
      wasChecked ||= state === 'done';
      if (state === 'connecting' || (state === 'open' && wasChecked))
        timer = setTimeout(() => set(true), WAIT_MS).unref();
    },
  );
  return { stop: () => clearTimeout(timer) };
}
