// What a walk has found and counted.
import type { NodeState } from './stage/node-state.ts';

export interface Fault {
  /** The oracle and what it looked at, such as `packets: NodePort`. Shrinking keeps the title. */
  readonly title: string;
  readonly lines: readonly string[];
  /** From the moment of the fault, because conntrack entries expire before the other checks have ended. */
  readonly state?: NodeState | undefined;
}

export class Journal {
  readonly counts = new Map<string, number>();
  readonly #faults: Fault[] = [];

  /** Does nothing without lines. */
  report(title: string, lines: readonly string[], state?: NodeState): void {
    if (lines.length > 0) this.#faults.push({ title, lines, state });
  }

  /** The faults since the last call. */
  take(): readonly Fault[] {
    return this.#faults.splice(0);
  }

  count(what: string, amount = 1): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + amount);
  }

  async timed<T>(what: string, work: () => Promise<T>): Promise<T> {
    const started = performance.now();
    return work().finally(() => this.count(`seconds for ${what}`, (performance.now() - started) / 1000));
  }
}
