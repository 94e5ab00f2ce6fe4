// Settings with which test processes that run side by side, and all that they start, need less processor time. The run is bound by that time,
// not by waiting. Files that measure rates, and benchmarks, run without them.

/** Nanoseconds by which the kernel may delay a timer to fire it with others (proc(5)). Go programs otherwise wake up every 20 µs after any work. */
const timerSlack = 2_000_000;

/**
 * Flags of Node.js. Most processes of a test end before the optimizing compiler has paid for itself, so it gets only functions that are fifteen
 * times as busy as usual; versions after 20 refuse that flag. A young generation that begins large is collected less often.
 */
export const leanNodeFlags: readonly string[] = [
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=1000000'] : []),
  '--min-semi-space-size=16',
];

/**
 * The command that runs another one with timer slack, and as a batch job: a process that wakes up does not interrupt one that runs (sched(7)).
 * Children inherit both. The process id stays the same.
 */
export function lean(command: readonly string[]): readonly [string, ...string[]] {
  const script = `echo ${timerSlack} > /proc/self/timerslack_ns; exec chrt --batch 0 "$@"`;
  return ['sh', '-c', script, 'sh', ...command];
}
