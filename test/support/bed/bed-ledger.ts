// What a test bed has made on this machine, written down before anything can go wrong: one JSON line per process, network
// namespace and control group in the bed's state folder. The bed's own teardown and the sweep after a crash both work from it.

import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { run, runAtExit } from '../../../tools/command.ts';
import { startTimeOf } from '../../../tools/process-start-time.ts';
import { tolerate } from '../run/tolerance.ts';
import { removeCgroup } from './cgroups.ts';
import { crashesAt, isKnownCrash } from './crashes.ts';
import { copyLogs } from './kept-logs.ts';

/** A process by its id and start time; the pair names it for as long as the machine runs. */
export interface ProcessIdentity {
  readonly pid: number;
  /** Start time in clock ticks since boot: proc(5), /proc/PID/stat, field 22. */
  readonly startTime: string;
}

type Entry =
  | { readonly kind: 'owner'; readonly process: ProcessIdentity; readonly boot: string }
  | { readonly kind: 'process'; readonly name: string; readonly process: ProcessIdentity }
  | { readonly kind: 'netns'; readonly name: string }
  | { readonly kind: 'cgroup'; readonly path: string }
  | { readonly kind: 'logs'; readonly folder: string }
  | { readonly kind: 'kept'; readonly label: string };

const prefix = 'sb';
const fileName = 'manifest.jsonl';
const netnsFolder = '/run/netns';

function isAlive(identity: ProcessIdentity): boolean {
  return startTimeOf(identity.pid) === identity.startTime;
}

const bootId = (): string => readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();

/**
 * Which beds without an owner a sweep removes: those whose owner crashed, those that were kept under a label (and no others), or
 * all of them. A bed whose owner lives is never removed.
 */
export type SweepChoice = 'crashed' | 'everything' | { readonly label: string };

/** The record of one bed. Its folder is the bed's state folder, its {@link BedLedger.prefix} begins the bed's namespace names. */
export class BedLedger {
  /** State folder; kept short because it holds unix sockets, whose paths are limited to 107 bytes. */
  readonly directory: string;
  /** First part of the name of each network namespace of the bed. */
  readonly prefix: string;
  /** Log files, and folders of log files. {@link remove} rejects if one of them shows a crash. */
  readonly logs = new Set<string>();

  private constructor(directory: string) {
    this.directory = directory;
    this.prefix = directory.slice(directory.lastIndexOf('/') + 1);
  }

  /** Makes a new state folder, owned by this process: when the process ends, also by a signal, what is recorded goes with it. */
  static create(logFolder = process.env.SUBNETES_LOGS): BedLedger {
    for (;;) {
      const name = `${prefix}-${Math.random().toString(36).slice(2, 6).padEnd(4, '0')}`;
      const directory = join(tmpdir(), name);
      if (directory.length > 40)
        throw new Error(`the folder for temporary files is too long for unix sockets: ${tmpdir()}; set TMPDIR`);
      try {
        mkdirSync(directory, { mode: 0o755 });
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === 'EEXIST') continue;
        throw error;
      }
      const manifest = new BedLedger(directory);
      const startTime = startTimeOf(process.pid) ?? '';
      manifest.#append({ kind: 'owner', process: { pid: process.pid, startTime }, boot: bootId() });
      if (logFolder) manifest.#append({ kind: 'logs', folder: logFolder });
      live.add(manifest);
      installExitHandlers();
      return manifest;
    }
  }

  /** The record in a state folder, for a helper process of the bed that makes namespaces or processes. */
  static open(directory: string): BedLedger {
    return new BedLedger(directory);
  }

  /** The beds whose owner is gone and that `choice` includes. */
  static leftovers(choice: SweepChoice): readonly BedLedger[] {
    return readdirSync(tmpdir())
      .filter((name) => name.startsWith(`${prefix}-`) && existsSync(join(tmpdir(), name, fileName)))
      .map((name) => new BedLedger(join(tmpdir(), name)))
      .filter((manifest) => manifest.#isOrphan(choice));
  }

  /** Writes down a process of the bed, right after it was started. */
  recordProcess(name: string, pid: number): void {
    const startTime = startTimeOf(pid);
    if (startTime !== undefined) this.#append({ kind: 'process', name, process: { pid, startTime } });
  }

  /** Writes down a network namespace, before it is made. */
  recordNetns(name: string): void {
    this.#append({ kind: 'netns', name });
  }

  /** Writes down a control group, before it is made. */
  recordCgroup(path: string): void {
    this.#append({ kind: 'cgroup', path });
  }

  /** Marks the bed as meant to outlive its owner: only a sweep that includes kept beds, or this label, removes it. */
  recordKept(label: string): void {
    this.#append({ kind: 'kept', label });
    live.delete(this);
  }

  /** Ends every process, deletes every namespace, every control group and the folder. */
  async remove(): Promise<void> {
    const crashes = [...this.logs].flatMap(crashesAt);
    const netns = this.#netns();
    const deadline = performance.now() + 5_000;
    await endAll([...this.processes(), ...(await processesIn(netns))], deadline);
    const present = new Set(await listNetns());
    const commands = netns.filter((name) => present.has(name)).map((name) => `netns del ${name}\n`);
    if (commands.length > 0) await run('ip', ['-batch', '-'], { input: commands.join('') });
    const left = (): readonly string[] => this.#cgroups().filter((path) => !removeCgroup(path));
    for (let wait = 2; left().length > 0 && performance.now() < deadline; wait = Math.min(wait * 2, 50))
      await delay(wait);
    this.keepLogs();
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 10, retryDelay: 20 });
    live.delete(this);
    for (const crash of crashes) if (isKnownCrash(crash)) tolerate('known crash of a packaged version', crash);
    const unknown = crashes.filter((crash) => !isKnownCrash(crash));
    if (unknown.length > 0) throw new Error(`a daemon crashed:\n${unknown.join('\n')}`);
  }

  /** Copies the logs and databases to where a failed test keeps them. */
  keepLogs(name = this.prefix): void {
    const folder = this.#entries().find((entry) => entry.kind === 'logs')?.folder;
    if (folder !== undefined) copyLogs(this.directory, join(folder, name));
  }

  /** Ends the recorded processes that `which` chooses. */
  async endProcesses(which: (pid: number) => boolean): Promise<void> {
    const targets = this.processes().filter(({ pid }) => which(pid));
    await endAll(targets, performance.now() + 5_000);
  }

  /** The same as {@link remove} without waiting, for the exit of the process. */
  removeAtExit(): void {
    for (const target of this.processes()) killGroup(target);
    for (const name of this.#netns()) runAtExit('ip', ['netns', 'del', name]);
    const groups = this.#cgroups();
    // The killed need a moment to leave their groups; there is nothing to wait with but this.
    for (let tries = 0; tries < 100 && groups.some((path) => !removeCgroup(path)); tries += 1)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    this.keepLogs();
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 10, retryDelay: 20 });
  }

  #append(entry: Entry): void {
    appendFileSync(join(this.directory, fileName), `${JSON.stringify(entry)}\n`);
  }

  #entries(): readonly Entry[] {
    const text = existsSync(join(this.directory, fileName)) ? readFileSync(join(this.directory, fileName), 'utf8') : '';
    const lines = text.split('\n').slice(0, -1); // a line cut short by a crash has no newline
    return lines.map((line) => JSON.parse(line) as Entry);
  }

  /** The recorded processes that run. */
  processes(): readonly ProcessIdentity[] {
    const entries = this.#entries();
    const rebooted = entries.some((entry) => entry.kind === 'owner' && entry.boot !== bootId());
    return rebooted
      ? []
      : entries.flatMap((entry) => (entry.kind === 'process' && isAlive(entry.process) ? [entry.process] : []));
  }

  #netns(): readonly string[] {
    const own = new Set(this.#entries().flatMap((entry) => (entry.kind === 'netns' ? [entry.name] : [])));
    // Agents make namespaces for Vpcs, whose names hold the number of the node's own.
    const names = existsSync(netnsFolder) ? readdirSync(netnsFolder) : [];
    const numbers = names.flatMap((name) => (own.has(name) ? [statSync(join(netnsFolder, name)).ino] : []));
    return [...own, ...names.filter((name) => numbers.some((number) => name.startsWith(`subnetes-${number}-`)))];
  }

  #cgroups(): readonly string[] {
    return this.#entries().flatMap((entry) => (entry.kind === 'cgroup' ? [entry.path] : []));
  }

  #isOrphan(choice: SweepChoice): boolean {
    const entries = this.#entries();
    const label = entries.find((entry) => entry.kind === 'kept')?.label;
    const included = choice === 'everything' || (choice === 'crashed' ? label === undefined : label === choice.label);
    return (
      included && entries.every((entry) => entry.kind !== 'owner' || entry.boot !== bootId() || !isAlive(entry.process))
    );
  }
}

// The manifests of this process that have not been removed.
const live = new Set<BedLedger>();
let installed = false;

// A test run that is interrupted takes its beds along.
function installExitHandlers(): void {
  if (installed) return;
  installed = true;
  process.on('exit', removeAll);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.once(signal, () => {
      removeAll();
      process.kill(process.pid, signal);
    });
  }
}

/** Copies the logs and databases of this process's beds as they are now. */
export function keepLogsOfLiveBeds(occasion: string): void {
  for (const manifest of live) manifest.keepLogs(`${manifest.prefix}-${occasion}`);
}

function removeAll(): void {
  for (const manifest of live) manifest.removeAtExit();
  live.clear();
}

/** Names of the network namespaces that exist on this machine. */
export async function listNetns(): Promise<readonly string[]> {
  const { stdout } = await run('ip', ['netns', 'list']);
  return stdout.split('\n').flatMap((line) => line.split(' ', 1)[0] || []);
}

// Includes processes that a test started in a namespace of the bed without recording them.
async function processesIn(netns: readonly string[]): Promise<readonly ProcessIdentity[]> {
  const present = new Set(await listNetns());
  const found: ProcessIdentity[] = [];
  for (const name of netns.filter((candidate) => present.has(candidate))) {
    const { stdout } = await run('ip', ['netns', 'pids', name]).catch((error: unknown) => {
      // An agent that still runs may be removing the namespace of a link.
      if (/No such file or directory/.test(String(error))) return { stdout: '' };
      throw error;
    });
    for (const pid of stdout.split('\n').filter(Boolean).map(Number)) {
      const startTime = startTimeOf(pid);
      if (startTime !== undefined && pid !== process.pid) found.push({ pid, startTime });
    }
  }
  return found;
}

async function endAll(targets: readonly ProcessIdentity[], deadline: number): Promise<void> {
  for (const target of targets) killGroup(target);
  let wait = 2;
  for (const target of targets) {
    // Not all of them are children of this process, so there is no exit event to wait for.
    while (isAlive(target) && performance.now() < deadline) {
      await delay(wait);
      wait = Math.min(wait * 2, 50);
    }
  }
}

// Daemons are started as leaders of their own process group, so their monitors and children go with them.
function killGroup(target: ProcessIdentity): void {
  if (!isAlive(target)) return;
  for (const pid of [-target.pid, target.pid]) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // gone already, or not the leader of a group
    }
  }
}
