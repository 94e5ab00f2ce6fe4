/** When the line runs its next pass: at once when something arrived, later during a burst, and again after a failure. */
import { setImmediate as nextTurn } from 'node:timers/promises';

/** Milliseconds until what the server refused is tried again. */
const RETRY_MS = 2000;

/** Each pass compares all rows of a waiting batch. The next pass waits so many times as long as that took, but at most for so long. */
const REST = { factor: 20, mostMs: 500 } as const;

/** The pacing and the retries of one line. */
export class Schedule {
  readonly #intervalMs: () => number;
  #lastCommit = Number.NEGATIVE_INFINITY;
  #restEnd = Number.NEGATIVE_INFINITY;
  #retryAt = Number.POSITIVE_INFINITY;
  #wakeAt = Number.POSITIVE_INFINITY;
  #isRetrying = false;
  #isDeferred = false;
  #isWoken = false;
  #endIdle: () => void = () => {};

  /** @param intervalMs least time between two transactions of a burst */
  constructor(intervalMs: () => number) {
    this.#intervalMs = intervalMs;
  }

  /** Whether the present pass tries again what the server refused before. */
  get isRetrying(): boolean {
    return this.#isRetrying;
  }

  /** Ends {@link idle}, or the next one before it begins. */
  wake(): void {
    this.#isWoken = true;
    this.#endIdle();
  }

  /** Ends {@link idle} at a moment of the monotonic clock, in place of the one given before. */
  wakeAt(moment = Number.POSITIVE_INFINITY): void {
    this.#wakeAt = moment;
  }

  /** Notes that a transaction has ended: the interval of a burst begins. */
  noteCommit(): void {
    this.#lastCommit = performance.now();
  }

  /** Notes that a pass took so many milliseconds to compare rows, and left some of them for a later batch. */
  noteHeldBatch(comparisonMs: number): void {
    this.#restEnd = performance.now() + Math.min(REST.factor * comparisonMs, REST.mostMs);
  }

  /** Tries again after a pause, in place of any retry planned before. */
  retryLater(): void {
    this.#retryAt = performance.now() + RETRY_MS;
  }

  /** Tries again at a moment of the monotonic clock, unless a retry is due earlier. */
  retryBy(moment = performance.now() + RETRY_MS): void {
    this.#retryAt = Math.min(this.#retryAt, moment);
  }

  /** What was to be tried again has been tried. */
  endRetry(): void {
    this.#isRetrying = false;
  }

  /** Puts a pass with little work off until the interval since the last transaction, and the rest after a held batch, are over. Says whether it did. */
  defers(hasLittleWork: () => boolean): boolean {
    this.#isDeferred = performance.now() < this.#deferredUntil && hasLittleWork();
    return this.#isDeferred;
  }

  /** Waits until woken, or until a deferred pass or a retry is due. */
  async idle(signal: AbortSignal): Promise<void> {
    if (!this.#isWoken) await this.#pause(signal);
    // Node.js delivers each TLS record, and so each event of a watch, in a callback of its own. One pass takes all that have arrived.
    await nextTurn();
    this.#isWoken = false;
    if (this.#wakeAt <= performance.now()) this.wakeAt();
    if (this.#retryAt > performance.now()) return;
    this.#retryAt = Number.POSITIVE_INFINITY;
    this.#isRetrying = true;
  }

  get #deferredUntil(): number {
    return Math.max(this.#lastCommit + this.#intervalMs(), this.#restEnd);
  }

  async #pause(signal: AbortSignal): Promise<void> {
    const deferredUntil = this.#isDeferred ? this.#deferredUntil : Number.POSITIVE_INFINITY;
    const due = Math.min(this.#retryAt, this.#wakeAt, deferredUntil);
    await new Promise<void>((resolve) => {
      const timer = Number.isFinite(due) ? setTimeout(done, Math.max(0, due - performance.now())) : undefined;
      const wake = () => done();
      function done(): void {
        clearTimeout(timer);
        signal.removeEventListener('abort', wake);
        resolve();
      }
      signal.addEventListener('abort', wake, { once: true });
      this.#endIdle = wake;
    });
    this.#endIdle = () => {};
  }
}
