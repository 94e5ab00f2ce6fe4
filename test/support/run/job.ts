// Runs one mocha process of "make test" and tells how it went, even if the process crashed or hung.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { cpus } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { BedLedger } from '../bed/bed-ledger.ts';
import { newLogFolder, settleLogFolder } from '../bed/kept-logs.ts';
import { lean, leanNodeFlags } from './lean.ts';
import type { Failure, TestEvent } from './reporter.ts';
import type { Job } from './schedule.ts';
import { isFault } from './tolerance.ts';

/** How a job went. */
export interface JobResult {
  readonly passed: number;
  readonly skipped: number;
  readonly failures: readonly Failure[];
  /** Time on the clock, from the start of the process to its end. */
  readonly seconds: number;
  readonly cpuSeconds: number;
  /** What the tests put up with, see tolerance.ts. */
  readonly tolerated: readonly string[];
  /** Seconds of each file, hooks included. */
  readonly files: ReadonlyMap<string, number>;
  /** After a failure, the folder with the logs and databases of its beds. */
  readonly logs?: string;
}

/** Limits of a job in milliseconds. Mocha's own time-outs can't end a test that blocks the event loop. */
export interface Deadlines {
  /** Without a line of output. */
  readonly silence: number;
  readonly total: number;
  /** By how much the tests lengthen their own deadlines. */
  readonly patience?: number;
  /** Whether the whole machine stood still shortly before a time of `Date.now()`. What a test tolerated then does not fail it. */
  readonly stalledBefore?: (time: number) => boolean;
}

const repository = fileURLToPath(new URL('../../..', import.meta.url));
// Not bin/mocha.js: that starts this in a further process, which would go on when the first is killed.
const mocha = join(dirname(createRequire(import.meta.url).resolve('mocha/package.json')), 'lib', 'cli', 'cli.js');
const reporter = fileURLToPath(new URL('reporter.ts', import.meta.url));
const guestRunner = fileURLToPath(new URL('../guest/run.ts', import.meta.url));

/** An emulated cluster is one thread among the many processes of the other clusters. With an equal share it would be the last to end. */
const favoured = ['nice', '-n', '-10'] as const;

/** The number of guests on each core. */
const guestsOn: number[] = cpus().map(() => 0);

/** Milliseconds for the output that is still on its way when the process has exited. */
const outputGrace = 5000;

/**
 * Runs a job to its end.
 * @param eventFile a path that does not exist yet
 * @param print is called with each line of output
 * @param signal ends the process, which removes its test beds, and rejects once it has ended
 */
export async function runJob(
  job: Job,
  eventFile: string,
  deadlines: Deadlines,
  print: (line: string) => void,
  signal?: AbortSignal,
): Promise<JobResult> {
  const started = performance.now();
  const flags = job.alone ? [] : leanNodeFlags;
  const args = [...flags, '--import', 'tsx', mocha, ...job.files, '--reporter', reporter];
  const direct = [
    process.execPath,
    ...(job.guest ? ['--import', 'tsx', guestRunner, process.execPath] : []),
    ...args,
  ] as const;
  const [program, ...rest] =
    job.guest === 'debian' ? [...favoured, ...direct] : job.alone || job.guest ? direct : lean(direct);
  const core = guestsOn.indexOf(Math.min(...guestsOn));
  if (job.guest) guestsOn[core]! += 1;
  const logs = newLogFolder(job.files[0] ?? 'mocha');
  const child = spawn(program, rest, {
    cwd: repository,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...(deadlines.patience && { PATIENCE: String(deadlines.patience) }),
      ...process.env,
      OVN: job.ovn,
      ...(job.guest && { GUEST: job.guest }),
      GUEST_CORE: String(core),
      SUBNETES_EVENTS: eventFile,
      SUBNETES_LOGS: logs,
      SUBNETES_NODE_FLAGS: flags.join(' '),
    },
  });
  const interrupt = (): boolean => child.kill('SIGTERM');
  signal?.addEventListener('abort', interrupt);
  let killed: string | undefined;
  const kill = (reason: string): void => {
    killed = reason;
    child.kill('SIGKILL');
  };
  const silence = setTimeout(() => kill(`it printed nothing for ${deadlines.silence / 1000} s`), deadlines.silence);
  const total = setTimeout(() => kill(`it was not done after ${deadlines.total / 1000} s`), deadlines.total);
  for (const stream of [child.stdout, child.stderr])
    createInterface({ input: stream }).on('line', (line) => {
      silence.refresh();
      print(line);
    });
  // A program that a test left running may hold these streams open.
  child.once('exit', () =>
    setTimeout(() => [child.stdout, child.stderr].map((stream) => stream.destroy()), outputGrace).unref(),
  );
  const [code] = (await once(child, 'close')) as [number | null];
  clearTimeout(silence);
  clearTimeout(total);
  if (job.guest) guestsOn[core]! -= 1;
  signal?.removeEventListener('abort', interrupt);
  signal?.throwIfAborted();
  const lines = existsSync(eventFile) ? readFileSync(eventFile, 'utf8').trim().split('\n') : [];
  const events = lines.filter((line) => line !== '').map((line) => JSON.parse(line) as TestEvent);
  const badEnd = killed ?? (code === 0 ? undefined : `mocha ended with ${code ?? 'a signal'}`);
  const outcome = result(events, badEnd, job, started, deadlines.stalledBefore);
  // A process that was killed has not copied the logs of its beds.
  if (code === null) for (const bed of BedLedger.leftovers('crashed')) bed.keepLogs();
  return settleLogFolder(logs, outcome.failures.length > 0) ? { ...outcome, logs } : outcome;
}

// A process that ends badly without a reported failure counts as one failure, so that a crash never looks like success.
function result(
  events: readonly TestEvent[],
  problem: string | undefined,
  job: Job,
  started: number,
  stalledBefore: Deadlines['stalledBefore'],
): JobResult {
  const title = 'the test process';
  const failures: Failure[] = [];
  const files = new Map<string, number>();
  const tolerated: string[] = [];
  const faults: Failure[] = [];
  let [passed, skipped, cpuSeconds, running, ended] = [0, 0, 0, 'loading its files', false];
  for (const event of events) {
    if (event.type === 'begin') running = event.title;
    else if (event.type === 'passed') passed += 1;
    else if (event.type === 'skipped') skipped += 1;
    else if (event.type === 'failed') failures.push({ title: event.title, error: event.error });
    else if (event.type === 'suite') files.set(event.file, (files.get(event.file) ?? 0) + event.seconds);
    else if (event.type === 'tolerated' && isFault(event.kind) && !stalledBefore?.(event.time))
      faults.push({ title: running, error: `${event.kind}: ${event.detail}` });
    else if (event.type === 'tolerated') tolerated.push(`${event.kind}: ${event.detail} (${running})`);
    else if (event.type === 'exit') cpuSeconds = event.cpuSeconds;
    else if (event.type === 'stuck')
      failures.push({
        title,
        error: `it does not exit because of ${event.resources.join(', ')}, left open by ${job.files.join(' or ')}`,
      });
    else ended = true;
  }
  if (!ended) failures.push({ title, error: `${problem ?? 'no report'}; last seen: ${running}` });
  else if (problem !== undefined && failures.length === 0)
    failures.push({ title, error: `${problem} after all tests had passed` });
  const seconds = (performance.now() - started) / 1000;
  // The time of a lone file includes loading it.
  if (job.files.length === 1 && ended) files.set(job.files[0]!, seconds);
  return { passed, skipped, failures: [...failures, ...faults], seconds, cpuSeconds, tolerated, files };
}
