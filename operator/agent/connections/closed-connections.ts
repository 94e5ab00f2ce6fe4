/**
 * Keeps closed TCP connections from filling the connection table. No limit of a pod or a Vpc counts them, and each keeps its entries for up to
 * two minutes. Unanswered SYNs and UDP need nothing here: the limits count them, and a full table gives their entries to new connections.
 *
 * A short timeout costs nothing, however fast connections come. Deleting also reaches the entries from before, and those that a sender keeps
 * alive. The kernel deletes the same entries by itself, but only up to a minute after the full table has begun to refuse connections.
 */
import { Backoff } from '../../../src/backoff.ts';
import type { Log } from '../../../src/log.ts';
import type { ClosedTimeouts } from './closed-timeouts.ts';
import { measures } from './table-use.ts';

/** A deletion walks the whole table. So it is repeated when the entries have grown by this share of the table, or else after this time. */
const again = { growth: 0.02, ms: 30_000 } as const;

/** What {@link ClosedConnections} act on. */
export interface ClosedConnectionsOptions {
  /** Absent if the node's settings are not ours to change. */
  readonly timeouts: ClosedTimeouts | undefined;
  readonly deleteClosed: (signal: AbortSignal) => Promise<void>;
  readonly log: Log;
}

/** The measures of one node. */
export class ClosedConnections {
  readonly #options: ClosedConnectionsOptions;
  readonly #stopping = new AbortController();
  readonly #backoff = new Backoff(1_000, 60_000);
  /** `undefined` while it is not known, as after a start or a failure. */
  #isShort: boolean | undefined;
  #retryAt = 0;
  #deleting: Promise<void> | undefined;
  #deletedAt = Number.NEGATIVE_INFINITY;
  /** The lowest share since the last deletion began. */
  #lowest = 0;

  constructor(options: ClosedConnectionsOptions) {
    this.#options = options;
  }

  /** Acts on a reading of the table. It does not wait for a deletion, and never rejects. @param now milliseconds */
  async update(share: number, now: number): Promise<void> {
    this.#lowest = Math.min(this.#lowest, share);
    const { begin, end } = measures.shortTimeouts;
    if (now >= this.#retryAt) await this.#setTimeouts(share >= (this.#isShort === false ? begin : end), now);
    const isDue = share - this.#lowest >= again.growth || now - this.#deletedAt >= again.ms;
    if (share < measures.deletion.begin || !isDue || this.#deleting) return;
    [this.#lowest, this.#deletedAt] = [share, now];
    const { deleteClosed, log } = this.#options;
    const { signal } = this.#stopping;
    this.#deleting = deleteClosed(signal)
      .catch((error: unknown) => {
        if (!signal.aborted) log.warn('cannot delete the entries of closed connections', { error });
      })
      .finally(() => {
        this.#deleting = undefined;
      });
  }

  /** Leaves the node with its own timeouts. Call it after the last update has ended. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all([this.#deleting, this.#setTimeouts(false, 0)]);
  }

  async #setTimeouts(isShort: boolean, now: number): Promise<void> {
    const { timeouts, log } = this.#options;
    if (!timeouts || isShort === this.#isShort) return;
    try {
      await (isShort ? timeouts.shorten() : timeouts.restore());
      if (isShort) log.info('the connection table is filling up, so the entries of closed connections expire sooner');
      this.#isShort = isShort;
    } catch (error) {
      log.warn('cannot change the timeouts of closed connections', { error });
      this.#isShort = undefined;
      this.#retryAt = now + this.#backoff.next();
    }
  }
}
