// Mocha reporter of "make test". It prints like mocha's own spec reporter and appends every event as one JSON line to the file named
// by the environment variable SUBNETES_EVENTS. Events are written at once, so that run-tests.ts knows what a process did that
// crashed or had to be killed.
import { appendFileSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import Mocha from 'mocha';
import type { Tolerance } from './tolerance.ts';

/** What happened in a mocha process. */
export type TestEvent =
  /** A test or hook begins. */
  | { readonly type: 'begin'; readonly title: string }
  | { readonly type: 'passed' }
  | { readonly type: 'skipped' }
  /** A test or hook failed. */
  | ({ readonly type: 'failed' } & Failure)
  /** A describe block of a file ended, hooks included. */
  | { readonly type: 'suite'; readonly file: string; readonly seconds: number }
  /** From tolerance.ts. */
  | { readonly type: 'tolerated'; readonly kind: Tolerance; readonly detail: string; readonly time: number }
  /** All tests ran, whatever their results. */
  | { readonly type: 'end' }
  /** Something that a test left open keeps the process alive. */
  | { readonly type: 'stuck'; readonly resources: readonly string[] }
  /** The process exits. Its CPU time includes that of the programs it started and waited for. */
  | { readonly type: 'exit'; readonly cpuSeconds: number };

/** A failed test or hook: its full title and the beginning of its error. */
export interface Failure {
  readonly title: string;
  readonly error: string;
}

/** Milliseconds that the process has to exit by itself after the last test. */
const exitGrace = 10_000;

/** Lines and characters kept of an error. They hold a property test's seed and counterexample. */
const maxLines = 12;
const maxCharacters = 4000;

/** Clock ticks per second in /proc; the same on every architecture that Node.js supports. */
const ticksPerSecond = 100;

const beginning = ({ message }: Error, lines: number): string =>
  String(message).slice(0, maxCharacters).split('\n').slice(0, lines).join('\n');

class RecordingReporter extends Mocha.reporters.Spec {
  constructor(runner: Mocha.Runner, options: Mocha.MochaOptions) {
    super(runner, options);
    const file = process.env.SUBNETES_EVENTS ?? '';
    if (file !== '') record(runner, (event) => appendFileSync(file, `${JSON.stringify(event)}\n`));
  }
}

function record(runner: Mocha.Runner, write: (event: TestEvent) => void): void {
  const events = Mocha.Runner.constants;
  const started = new Map<Mocha.Suite, number>();
  const begin = (runnable: Mocha.Runnable): void => write({ type: 'begin', title: runnable.fullTitle() });
  runner.on(events.EVENT_TEST_BEGIN, begin);
  runner.on(events.EVENT_HOOK_BEGIN, begin);
  runner.on(events.EVENT_TEST_PASS, () => write({ type: 'passed' }));
  runner.on(events.EVENT_TEST_PENDING, () => write({ type: 'skipped' }));
  runner.on(events.EVENT_TEST_FAIL, (test: Mocha.Runnable, error: Error) => {
    // A property test names the broken property in its message and the reason in its cause.
    const cause = error.cause instanceof Error ? [`caused by: ${beginning(error.cause, 4)}`] : [];
    write({ type: 'failed', title: test.fullTitle(), error: [beginning(error, maxLines), ...cause].join('\n') });
  });
  runner.on(events.EVENT_SUITE_BEGIN, (suite: Mocha.Suite) => started.set(suite, performance.now()));
  runner.on(events.EVENT_SUITE_END, (suite: Mocha.Suite) => {
    if (suite.parent?.root !== true || suite.file === undefined) return;
    const seconds = (performance.now() - (started.get(suite) ?? 0)) / 1000;
    write({ type: 'suite', file: relative(process.cwd(), suite.file), seconds });
  });
  let failures = 0;
  runner.once(events.EVENT_RUN_END, () => {
    failures = runner.failures;
    write({ type: 'end' });
    // Unreferenced, so this fires only if a test left something open that keeps the process alive.
    setTimeout(() => {
      write({ type: 'stuck', resources: process.getActiveResourcesInfo() });
      // Mocha sets the exit code in its own exit handler. The handler that is added last wins.
      process.on('exit', () => {
        process.exitCode = Math.max(failures, 1);
      });
      process.exit();
    }, exitGrace).unref();
  });
  process.on('exit', () => write({ type: 'exit', cpuSeconds: cpuSeconds() }));
}

/** CPU time of this process and of all its children that ended. */
function cpuSeconds(): number {
  // The fields after the program's name, which is in parentheses. Own and children's time are the 12th to the 15th.
  const fields = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / ticksPerSecond;
}

// Mocha loads a reporter by file name and takes its default export.
export default RecordingReporter;
