/**
 * What a line does before it may write. It translates and assembles as objects arrive, and compares the result with the rows that the leader
 * wrote. A takeover then costs what the leader left undone. Nothing here can reach the database.
 */
import { type Owner, splitOwner, type Translation } from './output.ts';
import type { Translations } from './translations.ts';

/** Least milliseconds between two comparisons, and the same as a multiple of what the last one took. */
const PAUSE = { leastMs: 500, factor: 10, mostMs: 5000 } as const;

/** The steps of the line that a standby may take. */
export interface StandbyOptions<Inputs> {
  readonly translations: Translations<Inputs>;
  /** Milliseconds of translating after which other work gets its turn. */
  readonly sliceMs: number;
  /** Replaces what an owner wants; `undefined`: that is not known. */
  want(owner: Owner, translation: Translation | undefined): void;
}

/** The preparation of one line. */
export class Standby<Inputs> {
  readonly #options: StandbyOptions<Inputs>;
  /** Owners that keep the rows which they have. Only a leader can know these, because another process still changes them. */
  readonly #unresolved = new Set<Owner>();
  #translatesSoon = false;
  /** Notes which owners have their rows. */
  #comparison: (() => void) | undefined;
  #timer: NodeJS.Timeout | undefined;
  #pauseMs = 0;
  #ended = false;

  constructor(options: StandbyOptions<Inputs>) {
    this.#options = options;
  }

  /** Whether {@link beginComparing} was called. */
  get compares(): boolean {
    return this.#comparison !== undefined;
  }

  /** Begins to compare with the replica. The store must be complete, or most rows would be compared again and again. */
  beginComparing(comparison: () => void): void {
    this.#comparison = comparison;
    this.changed();
  }

  /** To be called after each change of store or replica. */
  changed(): void {
    if (this.#translatesSoon) return;
    this.#translatesSoon = true;
    setImmediate(() => {
      this.#translatesSoon = false;
      if (this.#ended) return;
      if (!this.#translate()) this.changed();
      else if (this.compares) this.#timer ??= setTimeout(() => this.#compare(), this.#pauseMs).unref();
    });
  }

  /** The object is gone. */
  forget(owner: Owner): void {
    this.#unresolved.delete(owner);
  }

  /** Does nothing more. Translations that only a leader can apply are stale afterwards. */
  end(): void {
    this.#ended = true;
    clearTimeout(this.#timer);
    for (const owner of this.#unresolved) {
      const { kind, key } = splitOwner(owner);
      this.#options.translations.ask(kind, key);
    }
  }

  /** Says whether no translation is left. */
  #translate(): boolean {
    const { translations, sliceMs, want } = this.#options;
    const end = performance.now() + sliceMs;
    for (const [kind, key] of translations.stale()) {
      const owner = `${kind}/${key}`;
      const result = translations.refresh(kind, key);
      const resolved = result && 'value' in result && result.value.resolved ? result.value : undefined;
      if (resolved) this.#unresolved.delete(owner);
      else this.#unresolved.add(owner);
      want(owner, resolved);
      if (performance.now() >= end) return false;
    }
    return true;
  }

  #compare(): void {
    this.#timer = undefined;
    // What arrived a moment ago is translated first. If that is much, the end of that work sets the timer again.
    if (!this.#translate()) {
      this.changed();
      return;
    }
    const started = performance.now();
    this.#comparison?.();
    this.#pauseMs = Math.min(PAUSE.mostMs, Math.max(PAUSE.leastMs, PAUSE.factor * (performance.now() - started)));
  }
}
