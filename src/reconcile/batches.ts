/**
 * Collects changes that make the database's consumer compute everything, so that it does so once for many of them, and has time for other changes in
 * between. Only owners that nothing uses yet are collected, so a batch delays no change of running traffic.
 */
import type { Change } from './diff.ts';
import type { Owner } from './output.ts';
import { units, withoutBlocked } from './plan.ts';

/** After a batch the consumer is left alone for so many times as long as it needed, but at most for so long. */
const PAUSE = { factor: 2, mostMs: 10_000 } as const;

/** A batch that has no confirmation counts as finished after so many times the usual duration. */
const OVERDUE_FACTOR = 4;

/** A new leader knows no usual duration, so it waits this long for the confirmation of its first batch. */
const FIRST_OVERDUE_MS = 15_000;

/** The most collected owners in one batch. Urgent changes wait while the consumer works on it, and at this size that takes about twice as long as for one. */
export const mostOwnersInBatch = 160;

/** Milliseconds for which an owner waits for the objects that belong with it. The API server may refuse one of them. */
const INCOMPLETE_MS = 5000;

/** What a line must know of its changes to form batches. */
export interface Batching {
  /** Whether the change creates an owner that nothing uses yet, and that is worth collecting. */
  isCollected(change: Change): boolean;
  /** Whether objects that belong with a collected owner are about to come. */
  isIncomplete(owner: Owner): boolean;
  /** Whether the change makes the consumer compute everything in any case, so that a batch with it costs nothing. */
  isExpensive(change: Change): boolean;
  /** Whether the change should not wait for the consumer's work on a batch. */
  isUrgent(change: Change): boolean;
}

/** What to write now. */
export interface Choice {
  readonly changes: readonly Change[];
  /** Whether these changes include collected owners. */
  readonly isBatch: boolean;
  /** The owners whose changes were left out: collected ones, and those that need their rows. */
  readonly held: Iterable<Owner>;
  /** When to choose again at the latest, on the monotonic clock. */
  readonly heldUntil?: number;
}

/** The batches of one line. */
export class Batches {
  readonly #batching: Batching | undefined;
  /** When each collected owner was first seen. */
  #seenAt: ReadonlyMap<Owner, number> = new Map();
  #writtenAt = Number.NEGATIVE_INFINITY;
  #confirmedAt = Number.NEGATIVE_INFINITY;
  /** The batch that is being timed, by one of its owners. */
  #timed: { readonly owner: Owner; readonly writtenAt: number } | undefined;
  /** Milliseconds that the consumer needed for the last two batches. */
  #durations: readonly number[] = [];

  constructor(batching: Batching | undefined) {
    this.#batching = batching;
  }

  /** @param mayYield whether urgent changes may go first. They do so once in a pass, so that a batch gets its turn. */
  choose(all: readonly Change[], mayYield: boolean): Choice {
    const batching = this.#batching;
    const now = performance.now();
    const collected = all.filter((change) => batching?.isCollected(change)).map(({ owner }) => owner);
    this.#seenAt = new Map(collected.map((owner) => [owner, this.#seenAt.get(owner) ?? now]));
    if (!batching || collected.length === 0) return { changes: all, isBatch: false, held: [] };

    const others = withoutBlocked(all, new Set(collected));
    const pauseEnd = this.#pauseEnd;
    const recomputesAnyway = others.changes.some((change) => batching.isExpensive(change));
    const yields = mayYield && others.changes.some((change) => batching.isUrgent(change));
    if (!recomputesAnyway && (now < pauseEnd || yields))
      return {
        changes: others.changes,
        isBatch: false,
        held: others.blocked.keys(),
        heldUntil: Math.max(now, pauseEnd),
      };

    const incomplete = [...this.#seenAt].filter(
      ([owner, at]) => now < at + INCOMPLETE_MS && batching.isIncomplete(owner),
    );
    const complete = withoutBlocked(all, new Set(incomplete.map(([owner]) => owner)));
    const { changes, blocked } = withoutBlocked(
      all,
      new Set([...complete.blocked.keys(), ...this.#surplus(complete.changes)]),
    );
    return {
      changes,
      isBatch: collected.some((owner) => !blocked.has(owner)),
      held: blocked.keys(),
      heldUntil: Math.min(...incomplete.map(([, at]) => at + INCOMPLETE_MS)),
    };
  }

  /** Notes that a batch was committed. */
  noteWritten(changes: readonly Change[]): void {
    this.#writtenAt = performance.now();
    const owner = changes.find((change) => this.#seenAt.has(change.owner))?.owner;
    if (owner !== undefined) this.#timed ??= { owner, writtenAt: this.#writtenAt };
  }

  /** Notes how long the consumer needed for a batch, once it has confirmed it. */
  noteConfirmation(isConfirmed: (owner: Owner) => boolean): void {
    if (!this.#timed || !isConfirmed(this.#timed.owner)) return;
    this.#confirmedAt = performance.now();
    this.#durations = [...this.#durations.slice(-1), this.#confirmedAt - this.#timed.writtenAt];
    this.#timed = undefined;
  }

  /** The collected owners that do not fit into one batch. Those that fit need none of them. */
  #surplus(changes: readonly Change[]): readonly Owner[] {
    let count = 0;
    return units(changes).flatMap(({ owners }) => {
      const collected = owners.filter((owner) => this.#seenAt.has(owner));
      if (count >= mostOwnersInBatch) return collected;
      count += collected.length;
      return [];
    });
  }

  /** It takes the shorter of two durations, because one long one may be due to a restart of the consumer. */
  get #pauseEnd(): number {
    if (this.#durations.length === 0) return this.#timed ? this.#timed.writtenAt + FIRST_OVERDUE_MS : this.#writtenAt;
    const duration = Math.min(...this.#durations);
    const finishedAt = this.#timed
      ? this.#writtenAt + OVERDUE_FACTOR * duration
      : Math.max(this.#writtenAt + duration, this.#confirmedAt);
    return finishedAt + Math.min(PAUSE.factor * duration, PAUSE.mostMs);
  }
}
