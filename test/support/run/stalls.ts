// Notices when the whole machine stands still, as a virtual machine does on a busy host. Nothing else excuses a lost Lease: the deadlines
// of a slow machine are longer already.

/** Milliseconds between two ticks. */
const interval = 500;

/** A tick that is this many milliseconds late means that the machine stood still. */
const minStall = 1000;

/** For how many milliseconds after its end a stall explains an event. This is the duration of the controller's Lease. */
const aftermath = 15_000;

/** The times at which this machine stood still, in milliseconds of `Date.now()`. */
export class Stalls {
  readonly #stalls: { readonly start: number; readonly end: number }[] = [];
  #lastTick: number | undefined;

  /** Ticks until the process ends. */
  watch(): void {
    setInterval(() => this.tick(Date.now()), interval).unref();
  }

  /** Records that the machine ran at this time. */
  tick(now: number): void {
    const start = this.#lastTick ?? now;
    if (now - start > interval + minStall) this.#stalls.push({ start, end: now });
    this.#lastTick = now;
  }

  /** Whether the machine stood still at this time, or shortly before. */
  explain(time: number): boolean {
    return this.#stalls.some(({ start, end }) => start <= time && time <= end + aftermath);
  }
}
