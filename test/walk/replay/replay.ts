// Feeds transactions to a daemon in seeded batches, as a busy daemon would read them. Now and then the daemon must compute everything, which
// must change nothing.
import { OvsdbBed } from '../../support/bed/ovsdb-server.ts';
import { type Daemon, tail } from '../../support/bed/processes.ts';
import { randomFrom } from '../../support/fuzz/random.ts';
import type { Difference } from '../../support/recomputation/dumps.ts';
import type { Transaction } from './log.ts';

/** A daemon under test, with its databases. */
export interface Subject {
  readonly daemon: Daemon;
  /** Whether the daemon is expected to compute everything after this transaction. A wrong guess only makes the replay less effective. */
  causesRecomputation(transaction: Transaction): boolean;
  /** Whether the daemon can ever read this transaction together with these earlier ones. */
  canJoin(batch: readonly Transaction[], transaction: Transaction): boolean;
  write(transaction: Transaction): Promise<void>;
  /** Waits until the daemon has processed what was written. */
  settle(): Promise<void>;
  /** How often the daemon has computed all its logical flows. */
  recomputations(): Promise<number>;
  /** Makes the daemon compute everything. */
  compare(): Promise<Difference>;
  /** Replaces the daemon by a new process, directly after {@link compare}. */
  compareWithRestart(): Promise<Difference>;
}

export interface Plan {
  readonly transactions: readonly Transaction[];
  /** The probability of a comparison after a batch. It doubles before a batch that could repair a fault. */
  readonly comparisonRate: number;
  start(bed: OvsdbBed): Promise<Subject>;
}

export interface Outcome {
  readonly transactions: number;
  readonly comparisons: number;
  /** How many of the comparisons followed a batch that the daemon processed purely incrementally. A full computation repairs any fault. */
  readonly incremental: number;
  /** Each line names the transactions since the previous comparison. */
  readonly differences: readonly string[];
}

function* batchesOf(transactions: readonly Transaction[], subject: Subject, random: () => number) {
  let batch: Transaction[] = [];
  for (const transaction of transactions) {
    const [first] = batch;
    const joins =
      first === undefined ||
      (random() < 0.6 &&
        subject.causesRecomputation(first) === subject.causesRecomputation(transaction) &&
        subject.canJoin(batch, transaction));
    if (!joins) {
      yield batch;
      batch = [];
    }
    batch.push(transaction);
  }
  if (batch.length > 0) yield batch;
}

/** Returns whether the daemon has processed the batch incrementally. */
async function feed(subject: Subject, batch: readonly Transaction[]): Promise<boolean> {
  const recomputations = await subject.recomputations();
  subject.daemon.signal('SIGSTOP');
  for (const transaction of batch) await subject.write(transaction);
  subject.daemon.signal('SIGCONT');
  await subject.settle();
  return (await subject.recomputations()) === recomputations;
}

/** A daemon that has ended explains why a call fails or never returns. */
async function whileRunning<T>(daemon: Daemon, work: Promise<T>): Promise<T> {
  const ended = daemon.exited.then(() => {
    throw new Error(`${daemon.name} ended: ${tail(daemon.logFile, 3)}`);
  });
  return Promise.race([work, ended]);
}

/** A crash of the daemon, or a confirmation that never comes, ends the replay and counts as a difference. */
export async function replay({ transactions, comparisonRate, start }: Plan, seed: number): Promise<Outcome> {
  const random = randomFrom(seed);
  const differences: string[] = [];
  const counts = { transactions: 0, comparisons: 0, incremental: 0 };
  let uncompared: Transaction[] = [];
  let wasIncremental = false;
  const report = (...lines: readonly string[]): void => {
    const place =
      uncompared.length > 0 ? `transactions ${uncompared[0]!.number} to ${uncompared.at(-1)!.number}` : 'end';
    for (const line of lines) differences.push(`${place}: ${line}`);
  };
  const reportDifference = ({ missing, stale }: Difference): void => {
    for (const line of missing) report(`missing ${line}`);
    for (const line of stale) report(`stale   ${line}`);
  };
  const compare = async (subject: Subject): Promise<void> => {
    const comparison = await whileRunning(subject.daemon, subject.compare());
    counts.comparisons += 1;
    counts.incremental += Number(wasIncremental);
    reportDifference(comparison);
    uncompared = [];
  };
  const bed = await OvsdbBed.create();
  try {
    const subject = await start(bed);
    for (const batch of batchesOf(transactions, subject, random)) {
      const last = uncompared.at(-1);
      const rate = subject.causesRecomputation(batch[0]!) ? 2 * comparisonRate : comparisonRate;
      if (last && !subject.causesRecomputation(last) && random() < rate) await compare(subject);
      uncompared.push(...batch);
      counts.transactions += batch.length;
      wasIncremental = await whileRunning(subject.daemon, feed(subject, batch));
    }
    await compare(subject);
    reportDifference(await subject.compareWithRestart());
  } catch (error) {
    report(String(error));
  }
  await bed.remove().catch((error: unknown) => report(String(error)));
  return { ...counts, differences };
}
