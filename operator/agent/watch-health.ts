/** Notices when the API server can't be watched, and says for how long and why. The agent works on with what it has seen. */
import { TOLERATED_MS } from '../../src/kube/index.ts';

/** How {@link WatchHealth} is set up. */
export type WatchHealthOptions = {
  /** Which watch is broken now, and why; `undefined` when none is. */
  readonly problem: () => string | undefined;
  /** Called when {@link WatchHealth.problem} begins or ends. */
  readonly onChange: () => void;
  readonly intervalMs?: number;
  readonly toleratedMs?: number;
};

/** The state of the agent's watches over time. */
export class WatchHealth {
  readonly #options: WatchHealthOptions;
  readonly #timer: NodeJS.Timeout;
  /** When the watches broke, in the time of `performance.now()`. */
  #since: number | undefined;
  #told = false;

  constructor(options: WatchHealthOptions) {
    this.#options = options;
    this.#timer = setInterval(() => this.#look(), options.intervalMs ?? 5_000);
    this.#timer.unref();
  }

  /** Since when and why the watches are broken; `undefined` when they work, or have been broken for a moment only. */
  get problem(): string | undefined {
    return this.after(this.#options.toleratedMs ?? TOLERATED_MS);
  }

  /** The same with another patience. */
  after(patienceMs: number): string | undefined {
    const reason = this.#options.problem();
    if (reason === undefined || this.#since === undefined) return undefined;
    const lasted = performance.now() - this.#since;
    return lasted < patienceMs ? undefined : `has had no news from the API server for ${duration(lasted)}: ${reason}`;
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #look(): void {
    if (this.#options.problem() === undefined) this.#since = undefined;
    else this.#since ??= performance.now();
    const isToBeTold = this.problem !== undefined;
    if (isToBeTold === this.#told) return;
    this.#told = isToBeTold;
    this.#options.onChange();
  }
}

function duration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 120 ? `${seconds} s` : `${Math.floor(seconds / 60)} min`;
}
