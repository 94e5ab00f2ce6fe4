/** Repeats a piece of work for one port while a virtual machine migrates. */
import { setTimeout as delay } from 'node:timers/promises';

/** A slow round is followed by so many times its duration, because the work may read a table of the whole node. */
const PAUSE_FACTOR = 3;

export class Rounds {
  readonly #onError: (error: unknown) => void;
  #isStopped = false;
  #hasFailed = false;

  /** @param onError called for the first failure only */
  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  readonly warn = (error: unknown): void => {
    if (this.#hasFailed || this.#isStopped) return;
    this.#hasFailed = true;
    this.#onError(error);
  };

  /** Never rejects. */
  async repeat(shortestPauseMs: number, work: () => Promise<void>): Promise<void> {
    while (!this.#isStopped) {
      const started = performance.now();
      await work().catch(this.warn);
      await delay(Math.max(shortestPauseMs, PAUSE_FACTOR * (performance.now() - started)), undefined, { ref: false });
    }
  }

  stop(): void {
    this.#isStopped = true;
  }
}
