/**
 * Owners whose rows the database's consumer has not applied yet: ovn-northd repeats in `sb_cfg` the `nb_cfg` that a transaction raised.
 *
 * The counter is raised only after ovn-northd has repeated its last value. If OVN 26.03.1 reads a new value before it has written `sb_cfg`, it aborts
 * its southbound transaction and computes all flows again (`sb_cfg_is_in_sync` in northd/ovn-northd.c). Changes that are written meanwhile are
 * confirmed by the next value.
 */
import type { Operation, OvsdbClient, RowChange } from '../ovsdb/index.ts';
import type { Change } from './diff.ts';
import type { Owner } from './output.ts';
import { UnseenDeletions } from './unseen-deletions.ts';

/** The consumer is timed again after this many times its last answer, also if no owner waits for it: this costs a hundredth of its time. */
const MEASURE_AFTER = 100;

/** An answer that takes this many times as long as the one before, and at least this long, may be due to one large transaction. */
const SLOWDOWN = { factor: 2, leastMs: 25 } as const;

/** A counter that we raise and that the consumer repeats. */
export interface Confirmation {
  readonly table: string;
  readonly raised: string;
  readonly repeated: string;
  /** Whether a change needs a confirmation. */
  needed(change: Change): boolean;
  /** Whether the counter's row shows that the consumer does not start until we have written our rows. */
  waitsForUs?(row: Readonly<Record<string, unknown>>): boolean;
}

const raising = ({ table, raised }: Confirmation): Operation => ({
  op: 'mutate',
  table,
  where: [],
  mutations: [[raised, '+=', 1]],
});

/** The confirmations of one line. Without a {@link Confirmation} everything counts as confirmed at once. */
export class NorthdProgress {
  readonly #database: OvsdbClient;
  readonly #confirmation: Confirmation | undefined;
  /** The value that each owner waits for; infinite until the counter has been raised for it. */
  readonly #waiting = new Map<Owner, number>();
  /** The value that will confirm the changes which were written without raising the counter. */
  #promised: number | undefined;
  /** The value to which the last transaction raises the counter, if it does. */
  #raisingTo: number | undefined;
  readonly #deletions: UnseenDeletions | undefined;
  /** When the counter was raised last, and what it shows until the consumer has repeated it. */
  #raisedAt = Number.NEGATIVE_INFINITY;
  #unanswered: number | undefined;
  #lagMs: number | undefined;
  /** When the counter was raised for the first of the slow answers. */
  #slowSince = Number.NEGATIVE_INFINITY;

  constructor(database: OvsdbClient, confirmation: Confirmation | undefined) {
    this.#database = database;
    this.#confirmation = confirmation;
    this.#deletions =
      confirmation &&
      new UnseenDeletions(() => ({
        raised: this.#counter(confirmation.raised),
        repeated: this.#counter(confirmation.repeated),
      }));
  }

  /** Records a change of the replica. */
  note(change: RowChange): void {
    this.#deletions?.note(change);
  }

  /**
   * Tells whether changes must wait, because they insert a row whose deletion the consumer has not confirmed.
   * `request` asks for that confirmation, and is absent if an earlier transaction has asked for it.
   */
  postponement(changes: readonly Change[]): { readonly request?: Operation } | undefined {
    const awaited = this.#deletions?.awaitedBy(changes);
    if (awaited === undefined || !this.#confirmation) return undefined;
    // Each side would wait for the other. A consumer that starts later reads only the final rows, and no deletion.
    if (this.#confirmation.waitsForUs?.(this.#row)) return undefined;
    const mayAsk = this.#counter(this.#confirmation.raised) < awaited && this.#hasAnswered(this.#confirmation);
    return mayAsk ? { request: raising(this.#confirmation) } : {};
  }

  /** The operation with which a transaction asks for a confirmation, if its changes need one. */
  operations(changes: readonly Change[]): Operation[] {
    const confirmation = this.#confirmation;
    if (!confirmation) return [];
    const now = performance.now();
    const next = this.#counter(confirmation.raised) + 1;
    const isNeeded = changes.some((change) => confirmation.needed(change));
    this.#raisingTo = undefined;
    if (!this.#hasAnswered(confirmation)) {
      if (isNeeded) this.#promised = next;
      return [];
    }
    if (!isNeeded && this.#promised === undefined && !this.#isDue(now)) return [];
    this.#raisingTo = next;
    this.#raisedAt = now;
    this.#unanswered = Number.POSITIVE_INFINITY;
    return [raising(confirmation)];
  }

  /** Asks for a confirmation of all that the database holds, as after a change that was written without raising the counter. */
  request(): void {
    if (this.#confirmation) this.#promised = this.#counter(this.#confirmation.raised) + 1;
  }

  /** Whether changes have been written without raising the counter, and it may be raised for them now. */
  get isRequestDue(): boolean {
    return this.#promised !== undefined && this.#hasAnswered(this.#confirmation!);
  }

  /** The value of the counter that confirms all changes so far that need a confirmation. The counter may not have reached it yet. */
  get revision(): number {
    return Math.max(this.#counter(this.#confirmation?.raised ?? ''), this.#promised ?? 0);
  }

  /** Notes that changes were committed: their owners wait for the value that the last transaction has raised, or else for the next one. */
  await(changes: Iterable<Change>): void {
    const confirmation = this.#confirmation;
    if (!confirmation) return;
    const raised = this.#counter(confirmation.raised);
    if (this.#unanswered !== undefined) this.#unanswered = raised;
    const isRaised = this.#raisingTo !== undefined && raised >= this.#raisingTo;
    for (const change of changes) {
      if (!confirmation.needed(change)) continue;
      this.#waiting.set(change.owner, Number.POSITIVE_INFINITY);
      this.#promised = raised + 1;
    }
    if (!isRaised || this.#promised === undefined) return;
    this.#promised = undefined;
    for (const [owner, value] of this.#waiting)
      if (value === Number.POSITIVE_INFINITY) this.#waiting.set(owner, raised);
  }

  /** Owners that were confirmed since this was asked last. */
  takeConfirmed(): readonly Owner[] {
    if (!this.#confirmation || (this.#waiting.size === 0 && this.#unanswered === undefined)) return [];
    const repeated = this.#counter(this.#confirmation.repeated);
    if (this.#unanswered !== undefined && this.#unanswered <= repeated) {
      const lagMs = performance.now() - this.#raisedAt;
      if (lagMs > Math.max(SLOWDOWN.leastMs, SLOWDOWN.factor * (this.#lagMs ?? 0))) this.#slowSince = this.#raisedAt;
      this.#lagMs = lagMs;
      this.#unanswered = undefined;
    }
    const confirmed = [...this.#waiting].flatMap(([owner, raised]) => (raised <= repeated ? [owner] : []));
    for (const owner of confirmed) this.#waiting.delete(owner);
    return confirmed;
  }

  /** Milliseconds that the consumer takes for a transaction: how long it took for the last, or has taken if that is more; `undefined` before the first. */
  get lagMs(): number | undefined {
    if (this.#unanswered === undefined) return this.#lagMs;
    return Math.max(this.#lagMs ?? 0, performance.now() - this.#raisedAt);
  }

  /** Whether nothing of an owner waits. */
  isConfirmed(owner: Owner): boolean {
    return !this.#waiting.has(owner);
  }

  /** An owner is gone. */
  forget(owner: Owner): void {
    this.#waiting.delete(owner);
  }

  /** A slow answer is trusted for as long as the consumer has been that slow. So the pauses between measurements double until they reach the limit. */
  #isDue(now: number): boolean {
    const pause = Math.min(MEASURE_AFTER * (this.#lagMs ?? 0), this.#raisedAt - this.#slowSince);
    return this.#unanswered === undefined && (this.#lagMs === undefined || now - this.#raisedAt >= pause);
  }

  #hasAnswered({ raised, repeated }: Confirmation): boolean {
    return this.#counter(repeated) >= this.#counter(raised);
  }

  #counter(column: string): number {
    return Number(this.#row[column] ?? 0);
  }

  get #row(): Readonly<Record<string, unknown>> {
    for (const row of this.#database.replica.table(this.#confirmation?.table ?? '').rows()) return row;
    return {};
  }
}
