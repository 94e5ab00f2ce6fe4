// "make test": runs the test files in several mocha processes side by side and ends with a line "N passed, N failed".
// Options: --tier NAME chooses folders of test/, --full adds the extended files and repeats more on every OVN version, and --kernel runs the
// end-to-end tests on the kernel's datapath. --neighbours runs the tests with other projects' programs instead.
// Other arguments choose files by a part of their path.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { constants, cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chosenOvnVersion, OvnUnavailableError, type OvnVersion, ovnRoot } from '../../../tools/ovn-root.ts';
import { Bed } from '../bed/bed.ts';
import { kernelDatapath } from '../bed/datapath.ts';
import { type Deadlines, runJob } from './job.ts';
import { prepareGuests } from './kernel-lane.ts';
import { runPool } from './pool.ts';
import { prepare } from './prepare.ts';
import { recordedTimes, recordTimes } from './recorded-times.ts';
import { type Job, schedule, type TestFile } from './schedule.ts';
import { Slowness } from './slowness.ts';
import { Stalls } from './stalls.ts';
import { type FinishedJob, nameOf, summary, totals } from './summary.ts';
import { isEndToEnd, isInGate, runsOnEveryOvn, testsNeighbour, tierOf, tiers } from './tiers.ts';

/** Longer than the longest time-out of a single test, and than a process takes on a machine that is three times as busy. */
const deadlines = (factor: number, { files }: Job): Deadlines => ({
  patience: factor,
  silence: factor * 12 * 60_000,
  total: factor * (files.some((path) => tierOf(path) === 'servers') ? 70 : 35) * 60_000,
});

/** Milliseconds between two lines that say what is running. */
const progressEvery = 60_000;

const { values: options, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: {
    tier: { type: 'string', multiple: true, default: tiers.filter((tier) => tier !== 'neighbours') },
    neighbours: { type: 'boolean' },
    kernel: { type: 'boolean' },
    full: { type: 'boolean', default: false },
  },
});
// The simulations and the crossings find more when they run for longer.
if (options.full) {
  process.env.SIMULATIONS ??= '1000';
  process.env.PAIRS ??= 'all';
  process.env.WORLDS ??= 'all';
  process.env.KILLS ??= 'all';
  // Each leaves about 6 MB in the heap, and the default limit is 4 GB.
  process.env.NODE_OPTIONS = `--max-old-space-size=8192 ${process.env.NODE_OPTIONS ?? ''}`;
}
/** Where the kernel's datapath is, if not in this machine's kernel. */
const guests = kernelDatapath ? undefined : options.kernel ? 'all' : 'kernel files';
const stalls = new Stalls();
const slowness = new Slowness();
/** Mocha processes side by side. Most of a test's time is waiting: for OVN, for packets, for silence. On a slow machine less of it is. */
const lanes = (): number =>
  Number(
    process.env.LANES ||
      (guests === 'all' ? Math.min(cpus().length + 1, 4) : slowness.factor === 1 ? 5 : slowness.factor < 2.5 ? 4 : 3),
  );
/** The tests' deadlines were chosen for four processes. A guest starts a process five times as slowly as its host. */
const patience = (job?: Job): number => slowness.factor * (job?.guest ? 3 : lanes() > 4 ? 1.5 : 1);
if (!Number.isInteger(lanes()) || lanes() < 1) throw new Error(`LANES=${process.env.LANES} is not a number from 1 on`);

const matching = chooseFiles();
const withLong = options.full || options.kernel || options.neighbours || wanted.length > 0;
// For the cases that extended.ts leaves out.
process.env.SUBNETES_GATE ??= withLong ? '0' : '1';
const leftOut = matching.filter((file) => !withLong && !isInGate(file.path));
const files = matching.filter((file) => !leftOut.includes(file));
const chosen = chosenOvnVersion();
const repeats = !options.kernel && files.some(({ path }) => runsOnEveryOvn(path, options.full));
const others = await availableVersions(
  (['23.03', '25.03', '26.03'] as const).filter((version) => version !== chosen && repeats),
);
await prepare(files, (line) => console.log(line));
await slowness.measure();
stalls.watch();
// Kubernetes' programs collect garbage less often, and have no more threads than their lane has cores: spare ones spin while they look for work.
process.env.GOGC ??= '400';
process.env.GOMAXPROCS ??= String(Math.ceil(cpus().length / lanes()));
const { pool, alone } = schedule(files, {
  chosen,
  others,
  seconds: recordedTimes(options.full),
  full: options.full,
  guests,
});
await prepareGuests([...pool, ...alone], (line) => console.log(line));
const count = pool.length + alone.length;
const directory = mkdtempSync(join(tmpdir(), 'subnetes-tests-'));
const finished: FinishedJob[] = [];
const running = new Map<Job, number>();
const started = performance.now();
const idleBefore = idleSeconds();

// Mocha processes are not in the terminal's reach when only this one is told to end.
const interrupted = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => interrupted.abort(signal));

announce();
const progress = setInterval(() => {
  const names = [...running].map(
    ([job, since]) => `${nameOf(job)} (${((performance.now() - since) / 1000).toFixed(0)} s)`,
  );
  const slow = slowness.factor > 1 ? `; this machine is slow, deadlines × ${patience()}` : '';
  console.log(`… ${finished.length} of ${count} done${slow}; running: ${names.join(', ')}`);
  // After a failed measurement the earlier ones count.
  slowness.measure().catch(() => {});
}, progressEvery);
try {
  await runPool(pool, lanes, run);
  for (const job of alone) await run(job);
} finally {
  clearInterval(progress);
  rmSync(directory, { recursive: true, force: true });
}
// Processes that had to be killed left their test beds behind.
await Bed.sweep();
if (interrupted.signal.aborted) reportInterruption(interrupted.signal.reason as NodeJS.Signals);
else report();

function chooseFiles(): readonly TestFile[] {
  const isChosen = (path: string): boolean =>
    (options.neighbours ? testsNeighbour(path) : options.tier.some((tier) => tier === tierOf(path))) &&
    (!options.kernel || isEndToEnd(path));
  const paths = readdirSync('test', { recursive: true, encoding: 'utf8' })
    .map((path) => `test/${path}`)
    .filter((path) => path.endsWith('.test.ts') && isChosen(path));
  const found = paths.filter((path) => wanted.length === 0 || wanted.some((word) => path.includes(word))).sort();
  if (found.length === 0) {
    console.error(`no test file has ${wanted.join(' or ')} in its path`);
    process.exit(1);
  }
  return found.map((path) => ({ path, text: readFileSync(path, 'utf8') }));
}

/** OVN versions whose packages can be had. Only the chosen version is required. */
async function availableVersions(versions: readonly OvnVersion[]): Promise<readonly OvnVersion[]> {
  await ovnRoot(chosen, (line) => console.log(line));
  const available: OvnVersion[] = [];
  for (const version of versions) {
    try {
      await ovnRoot(version, (line) => console.log(line));
      available.push(version);
    } catch (error) {
      if (!(error instanceof OvnUnavailableError) || process.env.CI) throw error;
      console.log(`tests on OVN ${version} are left out: ${error.message}`);
    }
  }
  return available;
}

function announce(): void {
  const sum = (jobs: readonly Job[]): number => jobs.reduce((total, { seconds }) => total + seconds, 0);
  const minutes = Math.ceil((Math.max(sum(pool) / lanes(), pool[0]?.seconds ?? 0) + sum(alone)) / 60);
  console.log(`test files: ${files.length}, processes: ${count} (${lanes()} at a time), expected time: ${minutes} min`);
}

async function run(job: Job): Promise<void> {
  if (interrupted.signal.aborted) return;
  const lines: string[] = [];
  const since = performance.now();
  running.set(job, since);
  const events = join(directory, `${[...pool, ...alone].indexOf(job)}.jsonl`);
  const print = (line: string): void => {
    // The output of several processes would mix, so each is printed as a whole. One alone can be watched.
    if (count === 1) console.log(line);
    else lines.push(line);
  };
  const stalledBefore = (time: number): boolean => stalls.explain(time);
  const limits = { ...deadlines(patience(job), job), stalledBefore };
  const result = await runJob(job, events, limits, print, interrupted.signal).catch((error: unknown) => {
    if (!interrupted.signal.aborted) throw error;
  });
  running.delete(job);
  if (result === undefined) return;
  finished.push({ job, result });
  const { passed, failures, seconds, cpuSeconds } = result;
  const times = `${seconds.toFixed(0)} s, CPU ${cpuSeconds.toFixed(0)} s`;
  console.log(
    [
      `\n=== ${finished.length} of ${count}: ${nameOf(job)}: ${passed} passed, ${failures.length} failed, ${times}`,
      ...lines,
    ].join('\n'),
  );
  // A file that fails may end long before its time, and one in a guest takes longer than usual.
  if (failures.length > 0 || guests === 'all' || job.ovn !== chosen) return;
  const measured = [...result.files].map(([file, time]) => [file, Math.ceil(time)]);
  recordTimes(options.full, Object.fromEntries(measured));
}

function report(): void {
  const seconds = (performance.now() - started) / 1000;
  const idle = (idleSeconds() - idleBefore) / seconds / cpus().length;
  const { line, green } = totals(finished);
  console.log(`\n${(seconds / 60).toFixed(1)} min, processors idle for ${(idle * 100).toFixed(0)} % of it`);
  if (leftOut.length > 0)
    console.log(
      `not run: ${leftOut.length} files in test/servers and the folders "extended", and the extended cases of other files; make test-all runs them`,
    );
  console.log(`${summary(finished)}\n\n${line}`);
  const summaryFile = process.env.SUBNETES_SUMMARY ?? '';
  if (summaryFile !== '') writeFileSync(summaryFile, `${line}\n`);
  process.exitCode = green ? 0 : 1;
}

function reportInterruption(signal: NodeJS.Signals): void {
  const done = `${finished.length} of ${count} processes had ended, with ${totals(finished).line}`;
  console.log(`\n${summary(finished)}\n\ninterrupted by ${signal}: ${done}`);
  process.exitCode = 128 + constants.signals[signal];
}

/** Seconds that the processors of this machine were idle since it started, summed over all. */
function idleSeconds(): number {
  return cpus().reduce((sum, { times }) => sum + times.idle, 0) / 1000;
}
