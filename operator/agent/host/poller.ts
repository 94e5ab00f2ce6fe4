/** Looks at something again and again, and keeps no process alive. */
export class Poller<T> {
  readonly #look: () => Promise<T>;
  readonly #judge: (seen: T) => void | Promise<void>;
  readonly #intervalMs: number;
  #timer: NodeJS.Timeout | undefined;
  #stopped = false;

  /**
   * @param intervalMs the pause between the end of one round and the next
   * @param judge gets what `look` has seen, unless the poller was stopped meanwhile. Neither may reject.
   */
  constructor(intervalMs: number, look: () => Promise<T>, judge: (seen: T) => void | Promise<void>) {
    this.#intervalMs = intervalMs;
    this.#look = look;
    this.#judge = judge;
  }

  start(): void {
    void this.#round();
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
  }

  async #round(): Promise<void> {
    const seen = await this.#look();
    if (this.#stopped) return;
    await this.#judge(seen);
    if (!this.#stopped) this.#timer = setTimeout(() => this.start(), this.#intervalMs).unref();
  }
}
