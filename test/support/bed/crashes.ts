// Finds the crashes of a bed's daemons and containers. A monitor or a kubelet starts them again, so a test could pass in spite of one.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { chosenOvnBuild } from '../../../tools/ovn-packages.ts';
import { chosenOvnVersion } from '../../../tools/ovn-root.ts';

/** Signals with which a program ends by its own fault. Tests end programs with other signals. */
export const crashSignals: ReadonlySet<string | null> = new Set(['SIGABRT', 'SIGSEGV', 'SIGBUS', 'SIGILL', 'SIGFPE']);

/** The line that the bed adds to the log of a daemon that such a signal has ended. */
export const crashLine = (signal: string | null): string => `\nthe daemon crashed with ${signal}\n`;

/** The fatal messages of OVN and Open vSwitch, of our Node.js programs, and of Go programs. */
const fatalMessage =
  /: assertion .* failed in |SIG[A-Z]+ detected|uncaught exception|unhandled rejection|(^|stderr F )(panic|fatal error): /;

/** What the bed, or the monitor of Open vSwitch, writes after a crash. A monitor that delays the restart repeats its notice afterwards. */
const crashNotice = /^the daemon crashed with | crashes: pid \d+ died(?!.*, waiting until )/;

/** One line for each crash in a log: the program's own explanation if it gave one. */
export function crashesIn(log: string): readonly string[] {
  const crashes: string[] = [];
  let isExplained = false;
  for (const line of log.split('\n')) {
    if (fatalMessage.test(line)) {
      // Open vSwitch prints a failed assertion and then a backtrace for the abort.
      if (!(isExplained && line.includes('SIGABRT detected'))) crashes.push(line);
      isExplained = true;
    } else if (crashNotice.test(line)) {
      if (!isExplained) crashes.push(line);
      isExplained = false;
    }
  }
  return crashes;
}

/** Whether a crash is a known fault of a packaged version that Subnetes does not ship. */
export function isKnownCrash(line: string, environment: NodeJS.ProcessEnv = process.env): boolean {
  // Open vSwitch 3.1.0, which comes with OVN 23.03, aborts when it tracks many connections.
  if (line.includes('failed in conn_update_state()')) return chosenOvnVersion(environment) === '23.03';
  // Debian's OVN 26.03.1 lacks tools/ovn-source/northd-reused-index.patch.
  return line.includes('failed in ods_assign_array_index()') && chosenOvnBuild(environment) === 'packages';
}

/** The crashes in a log file, or in all log files below a folder. Each names its file. */
export function crashesAt(path: string): readonly string[] {
  try {
    if (statSync(path).isDirectory()) return readdirSync(path).flatMap((name) => crashesAt(join(path, name)));
    return crashesIn(readFileSync(path, 'utf8')).map((line) => `${path}: ${line}`);
  } catch (error) {
    // A kubelet removes the logs of deleted pods at any time.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}
