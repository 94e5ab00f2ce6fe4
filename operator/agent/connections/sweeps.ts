/**
 * Searches a connection table several times after a change. The agent can't see when OVN has applied the change, and until then the next packet
 * recreates a deleted entry as it was.
 */
import type { Log } from '../../../src/log.ts';

/** Milliseconds after a change during which the searches go on. */
const WINDOW_MS = 60_000;
/** The same while each search shows that OVN has not applied the change yet. */
const LONGEST_WINDOW_MS = 3_600_000;
/** A slow sender can miss a search, so one that finds nothing does not end that state. */
const AFTER_PENDING_MS = 10_000;
const FIRST_PAUSE_MS = 1_000;
const SHORT_PAUSE_MS = 2_000;
/** A pause is at least this many times as long as a search that found nothing, so that a large table does not keep the node busy. */
const REST_FACTOR = 4;

/**
 * The result of a search. `pending`: OVN may not have the change yet, because a flow has an outdated entry or the controller is behind.
 * `suspected`: it found entries that may also be right, which is no reason to go on for longer.
 */
export type Found = 'nothing' | 'suspected' | 'pending';

/** Deletes the entries that the recent changes have outdated. */
export type Sweep<Change> = (changes: readonly Change[], signal: AbortSignal) => Promise<Found>;

/** The searches of one table, one at a time. */
export class Sweeps<Change> {
  readonly #sweep: Sweep<Change>;
  readonly #log: Log;
  readonly #quietPauseMs: number;
  readonly #stopping = new AbortController();
  #changes: { readonly change: Change; readonly at: number }[] = [];
  #timer: NodeJS.Timeout | undefined;
  #dueAt = Number.POSITIVE_INFINITY;
  #restsUntil = 0;
  #pendingAt = Number.NEGATIVE_INFINITY;
  #running: Promise<void> | undefined;

  /** @param quietPauseMs the shortest pause after a search that found nothing */
  constructor(sweep: Sweep<Change>, log: Log, quietPauseMs = SHORT_PAUSE_MS) {
    this.#quietPauseMs = quietPauseMs;
    this.#sweep = sweep;
    this.#log = log;
  }

  /** Notes a change. All searches of the next minute get it. */
  add(change: Change): void {
    this.#changes.push({ change, at: performance.now() });
    if (!this.#running) this.#schedule(FIRST_PAUSE_MS);
  }

  /** Resolves when no search is under way. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    clearTimeout(this.#timer);
    await this.#running;
  }

  #schedule(pauseMs: number): void {
    const now = performance.now();
    const dueAt = Math.max(now + pauseMs, this.#restsUntil);
    if (this.#stopping.signal.aborted || dueAt >= this.#dueAt) return;
    clearTimeout(this.#timer);
    this.#dueAt = dueAt;
    this.#timer = setTimeout(() => {
      this.#running = this.#run();
    }, dueAt - now).unref();
  }

  async #run(): Promise<void> {
    const start = performance.now();
    const changes = this.#changes.map(({ change }) => change);
    const found = await this.#sweep(changes, this.#stopping.signal).catch((error: unknown) => {
      this.#log.warn('cannot end outdated connections', { error });
      return 'nothing';
    });
    const hasFound = found !== 'nothing';
    if (found === 'pending') this.#pendingAt = start;
    const end = performance.now();
    this.#running = undefined;
    this.#dueAt = Number.POSITIVE_INFINITY;
    const isRecent = this.#changes.some(({ at }) => start - at < WINDOW_MS);
    const shortestMs = hasFound ? SHORT_PAUSE_MS : this.#quietPauseMs;
    this.#restsUntil = end + Math.max(shortestMs, hasFound && isRecent ? 0 : REST_FACTOR * (end - start));
    const windowMs = start - this.#pendingAt < AFTER_PENDING_MS ? LONGEST_WINDOW_MS : WINDOW_MS;
    this.#changes = this.#changes.filter(({ at }) => start - at < windowMs);
    const latest = this.#changes.at(-1);
    // The pauses double while nothing is found.
    if (latest) this.#schedule(hasFound ? 0 : end - Math.max(latest.at, this.#pendingAt));
  }
}

/** The result of a search that has deleted these entries. */
export function resultOf<Entry>(deleted: readonly Entry[], isCertain: (entry: Entry) => boolean): Found {
  if (deleted.length === 0) return 'nothing';
  return deleted.some(isCertain) ? 'pending' : 'suspected';
}
