// Decides which mocha processes "make test" starts, and in which order. Pure: files and recorded times go in, jobs come out.

import { dirname, join } from 'node:path/posix';
import type { OvnVersion } from '../../../tools/ovn-root.ts';
import type { GuestKind } from '../guest/guest-kind.ts';
import {
  isEndToEnd,
  isInGate,
  needsKernelDatapath,
  needsRealNodes,
  runsAlone,
  runsOnEveryOvn,
  tierOf,
} from './tiers.ts';

/** A test file as the schedule needs it. */
export interface TestFile {
  /** Path in the repository. */
  readonly path: string;
  readonly text: string;
}

/** One mocha process. */
export interface Job {
  readonly files: readonly string[];
  readonly ovn: OvnVersion;
  /** How long it takes, by earlier runs. */
  readonly seconds: number;
  /** It starts a cluster of real nodes. */
  readonly realNodes: boolean;
  /** It has the machine to itself. */
  readonly alone?: boolean;
  /** It runs in a guest, on the kernel's datapath. */
  readonly guest?: GuestKind;
}

/** What {@link schedule} returns: lists of jobs in starting order. */
export interface Schedule {
  /** Jobs that may run side by side. */
  readonly pool: readonly Job[];
  /** Jobs that measure rates or delays. They run one by one when the pool is empty, but only on the chosen OVN version. */
  readonly alone: readonly Job[];
}

/** Options of {@link schedule}. */
export interface ScheduleOptions {
  /** The OVN version for everything. */
  readonly chosen: OvnVersion;
  /** Further versions, on which some end-to-end files are repeated. */
  readonly others: readonly OvnVersion[];
  /** Run more tests on the other versions, as "make test-all" does. */
  readonly full?: boolean;
  /** Which files run in guests, because this machine's kernel has no module openvswitch: those of test/kernel, or all. */
  readonly guests?: 'kernel files' | 'all' | undefined;
  /** Recorded seconds by path. */
  readonly seconds: Readonly<Record<string, number>>;
}

/** Files that import one of these from one module share the cluster or the server that it starts: they run in one process, one after the other. */
const sharing = /^import \{[^}]*\b(?:borrowCluster|apiServer|ControllerBed)\b[^}]*\} from '([^']+)'/m;

/** Seconds of a file that was never timed. */
const unknownSeconds = { unit: 2, endToEnd: 60 } as const;

/** Unit files are put together into processes of about this length, because each process costs a second or two to start. */
const unitSeconds = 200;

/** The same for files that share something. A new cluster costs half a minute, but one of these processes must not be the last to end. */
const sharedSeconds = 800;

/** If the recorded times add up to more than this, both lengths above grow in proportion. Otherwise a slow machine would start more clusters. */
const usualSeconds = 5800;

const needsServers = ({ path }: TestFile): boolean => tierOf(path) === 'servers';

const isInGuest = ({ path }: TestFile, guests: ScheduleOptions['guests']): boolean =>
  guests === 'all' || (guests !== undefined && needsKernelDatapath(path));

/** The module whose cluster or server a file shares. */
function sharedModule({ path, text }: TestFile): string | undefined {
  const [, specifier] = sharing.exec(text) ?? [];
  return specifier === undefined ? undefined : join(dirname(path), specifier);
}

/** Distributes test files over mocha processes. The longest jobs start first, so that no long one is left over at the end. */
export function schedule(files: readonly TestFile[], options: ScheduleOptions): Schedule {
  const { guests } = options;
  const own = files.filter((file) => !needsServers(file));
  const onHost = distribute(
    own.filter((file) => !isInGuest(file, guests)),
    options,
  );
  const inGuests = distribute(
    own.filter((file) => isInGuest(file, guests)),
    options,
  );
  const guest = (job: Job): Job => ({ ...job, guest: 'uml' });
  const servers = distribute(files.filter(needsServers), options).pool.map((job) => ({ ...job, alone: true }));
  if (guests === 'all') return { pool: inGuests.pool.map(guest), alone: [...inGuests.alone.map(guest), ...servers] };
  // "make test" compiles no kernel. Its emulated guest takes long, and so starts first.
  const ofGate = inGuests.pool.filter((job) => job.files.every(isInGate));
  const emulated = ofGate.map((job): Job => ({ ...job, guest: 'debian' }));
  // User-Mode Linux needs a core to itself.
  const lane = inGuests.pool.filter((job) => !ofGate.includes(job)).map((job) => guest({ ...job, alone: true }));
  return { pool: [...emulated, ...onHost.pool], alone: [...onHost.alone, ...lane, ...servers] };
}

function distribute(files: readonly TestFile[], options: ScheduleOptions): Schedule {
  const { chosen, others, seconds, full = false } = options;
  const job = ({ path }: TestFile, ovn: OvnVersion): Job => ({
    files: [path],
    ovn,
    seconds: seconds[path] ?? (isEndToEnd(path) ? unknownSeconds.endToEnd : unknownSeconds.unit),
    realNodes: needsRealNodes(path),
  });
  const alone = files.filter(({ path }) => runsAlone(path)).map((file) => ({ ...job(file, chosen), alone: true }));
  const all = files.reduce((sum, file) => sum + job(file, chosen).seconds, 0);
  const stretch = Math.max(1, all / usualSeconds);
  const pool = [chosen, ...others].flatMap((ovn) => {
    const wanted = files.filter(({ path }) => (ovn === chosen ? !runsAlone(path) : runsOnEveryOvn(path, full)));
    const jobs = (which: (file: TestFile) => boolean): readonly Job[] =>
      wanted.filter(which).map((file) => job(file, ovn));
    const modules = new Set(wanted.flatMap((file) => sharedModule(file) ?? []));
    const alike = (endToEnd: boolean) =>
      jobs((file) => isEndToEnd(file.path) === endToEnd && sharedModule(file) === undefined);
    return [
      ...alike(true),
      ...[...modules].flatMap((module) =>
        joined(
          jobs((file) => sharedModule(file) === module),
          sharedSeconds * stretch,
        ),
      ),
      ...joined(alike(false), unitSeconds * stretch),
    ];
  });
  return { pool: pool.sort(longestFirst), alone: alone.sort(longestFirst) };
}

const longestFirst = (a: Job, b: Job): number => b.seconds - a.seconds;

/** Joins jobs of one OVN version into as few as are possible when each takes about as long as `seconds`. */
function joined(jobs: readonly Job[], seconds: number): readonly Job[] {
  const count = Math.ceil(jobs.reduce((sum, job) => sum + job.seconds, 0) / seconds) || 1;
  const result: Job[] = [];
  for (const job of [...jobs].sort(longestFirst)) {
    const shortest = result.reduce((best, { seconds }, index) => (seconds < result[best]!.seconds ? index : best), 0);
    const into = result[shortest];
    if (into === undefined || result.length < count) result.push(job);
    else result[shortest] = { ...into, files: [...into.files, ...job.files], seconds: into.seconds + job.seconds };
  }
  return result;
}
