// Simulated time. Several programs run in this Node.js process, each as a `Process` with its own clocks. A seeded scheduler decides what happens
// next: it runs one event, waits until all promises that follow from it are settled, and goes on with the next. While events run, the global timers,
// clocks and random numbers are the simulation's, as fake timers of test libraries do it, so the programs need no change.
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';

/** Events between two turns of the real event loop. */
const eventsInBatch = 1000;

/** One program. Its events end with it. */
export class Process {
  readonly name: string;
  alive = true;
  /** Milliseconds by which its wall clock is wrong. */
  wallOffset = 0;
  /** Milliseconds that it was suspended: its monotonic clock stood still meanwhile. */
  suspended = 0;
  /** Called when it is killed: its connections break. */
  readonly onKill = new Set<() => void>();

  constructor(name: string) {
    this.name = name;
  }
}

/** Something that will happen. */
class Entry {
  at: number;
  order: number;
  readonly owner: Process;
  readonly isTimer: boolean;
  run: (() => void) | undefined;

  constructor(at: number, order: number, owner: Process, isTimer: boolean, run: () => void) {
    this.at = at;
    this.order = order;
    this.owner = owner;
    this.isTimer = isTimer;
    this.run = run;
  }
}

const isBefore = (a: Entry, b: Entry): boolean => a.at < b.at || (a.at === b.at && a.order < b.order);

/** Wall clock at the beginning of every simulation. */
const beginning = Date.UTC(2026, 0, 1);

/** Time, chance and the order of events. */
export class Time {
  /** Milliseconds since the beginning. */
  now = 0;
  /** The program whose event runs. */
  current: Process;
  readonly world = new Process('world');
  /** More members of global objects that are replaced while it runs. */
  readonly replaced: (readonly [owner: object, name: string, value: unknown])[] = [];
  #state: number;
  #order = 0;
  #queue: Entry[] = [];

  constructor(seed: number) {
    this.#state = seed | 0;
    this.current = this.world;
  }

  /** A random number from 0 to below 1 (mulberry32). */
  random = (): number => {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let t = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296;
  };

  /** Lets something happen after some milliseconds, in a program. */
  after(ms: number, run: () => void, owner = this.current, isTimer = false): Entry {
    const entry = new Entry(this.now + Math.max(0, ms), this.#order++, owner, isTimer, run);
    this.#push(entry);
    return entry;
  }

  /** Does something about every so many milliseconds. */
  every(ms: number, owner: Process, act: () => unknown): void {
    const again = (): void => {
      act();
      this.after(ms * (0.8 + 0.4 * this.random()), again, owner);
    };
    this.after(ms * this.random(), again, owner);
  }

  /** Resolves after some milliseconds; for the world's own scripts. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve, this.world));
  }

  /** Ends a program at once, between two of its events. */
  kill(process: Process): void {
    process.alive = false;
    for (const act of [...process.onKill]) act();
    process.onKill.clear();
  }

  /** Suspends a program as a hypervisor does: its timers and monotonic clock stand still, the world goes on. */
  suspend(process: Process, ms: number): void {
    process.suspended += ms;
    const all = this.#queue;
    this.#queue = [];
    for (const entry of all) {
      if (entry.owner === process) entry.at = entry.isTimer ? entry.at + ms : Math.max(entry.at, this.now + ms);
      this.#push(entry);
    }
  }

  /** Runs a script of the world, and everything that happens meanwhile. */
  async run<T>(script: () => Promise<T>): Promise<T> {
    let isOver = false;
    const result = new Promise<T>((resolve) => this.after(0, () => resolve(script()), this.world));
    const end = (): void => {
      isOver = true;
    };
    result.then(end, end);
    while (!isOver) await this.#runBatch(() => isOver);
    return result;
  }

  /**
   * Runs events, each in an immediate of its own: Node.js settles all promises between two of them, and runs no real timer and no I/O there. Only
   * such a batch sees the simulation's globals. Other code in this process would take its random numbers and change the story.
   */
  #runBatch(isOver: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      let restore: () => void;
      let failure: { readonly error: unknown } | undefined;
      const step = (): void => {
        try {
          if (!failure && !isOver()) this.#runNext();
        } catch (error) {
          failure = { error };
        }
      };
      setImmediate(() => {
        restore = this.#replaceGlobals();
      });
      for (let count = 0; count < eventsInBatch; count++) setImmediate(step);
      setImmediate(() => {
        restore();
        if (failure) reject(failure.error);
        else resolve();
      });
    });
  }

  #runNext(): void {
    let entry = this.#pop();
    while (entry && !(entry.run && entry.owner.alive)) entry = this.#pop();
    if (!entry?.run) throw new Error('the simulation stands still: nothing is due, and its script waits');
    const { owner, run, at } = entry;
    entry.run = undefined;
    this.now = Math.max(this.now, at);
    this.current = owner;
    run();
  }

  #push(entry: Entry): void {
    const queue = this.#queue;
    let at = queue.length;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!isBefore(entry, queue[parent]!)) break;
      queue[at] = queue[parent]!;
      at = parent;
    }
    queue[at] = entry;
  }

  #pop(): Entry | undefined {
    const queue = this.#queue;
    const first = queue[0];
    const last = queue.pop();
    if (!first || !last || queue.length === 0) return first;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= queue.length) break;
      if (child + 1 < queue.length && isBefore(queue[child + 1]!, queue[child]!)) child++;
      if (!isBefore(queue[child]!, last)) break;
      queue[at] = queue[child]!;
      at = child;
    }
    queue[at] = last;
    return first;
  }

  #replaceGlobals(): () => void {
    const time = this;
    const monotonic = (): number => 1000 + time.now - time.current.suspended;
    const wall = (): number => Math.floor(beginning + time.now + time.current.wallOffset);

    class Timer {
      readonly #ms: number;
      readonly #repeats: boolean;
      readonly #run: () => void;
      readonly #owner = time.current;
      #entry: Entry | undefined;

      constructor(run: () => void, ms = 0, repeats = false) {
        this.#run = run;
        this.#ms = Math.max(1, Number.isFinite(ms) ? ms : 1);
        this.#repeats = repeats;
        this.refresh();
      }

      refresh(): this {
        this.close();
        this.#entry = time.after(
          this.#ms,
          () => {
            this.#entry = undefined;
            if (this.#repeats) this.refresh();
            this.#run();
          },
          this.#owner,
          true,
        );
        return this;
      }

      close(): void {
        if (this.#entry) this.#entry.run = undefined;
        this.#entry = undefined;
      }

      ref = (): this => this;
      unref = (): this => this;
      hasRef = (): boolean => true;
    }

    // Not instanceof: each batch has its own class, and a timer outlives its batch.
    const clear = (timer: Timer | undefined): void => timer?.close();
    const delay = (ms: number, value: unknown, options: { readonly signal?: AbortSignal } = {}): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const { signal } = options;
        const aborted = (): Error => Object.assign(new Error('The operation was aborted'), { name: 'AbortError' });
        if (signal?.aborted) return reject(aborted());
        const timer = new Timer(() => {
          signal?.removeEventListener('abort', onAbort);
          resolve(value);
        }, ms);
        const onAbort = (): void => {
          timer.close();
          reject(aborted());
        };
        signal?.addEventListener('abort', onAbort, { once: true });
      });
    const RealDate = Date;
    class SimulatedDate extends RealDate {
      constructor(...parts: readonly unknown[]) {
        super(...((parts.length === 0 ? [wall()] : parts) as [number]));
      }

      static override now(): number {
        return wall();
      }
    }

    const bytes = (size: number): Buffer =>
      Buffer.from(Array.from({ length: size }, () => Math.floor(this.random() * 256)));
    const undo = [
      replace(globalThis, 'Date', SimulatedDate),
      replace(
        globalThis,
        'setTimeout',
        (run: (...all: unknown[]) => void, ms?: number, ...all: unknown[]) => new Timer(() => run(...all), ms),
      ),
      replace(globalThis, 'setInterval', (run: () => void, ms?: number) => new Timer(run, ms, true)),
      replace(globalThis, 'setImmediate', (run: (...all: unknown[]) => void, ...all: unknown[]) =>
        time.after(0, () => run(...all)),
      ),
      replace(globalThis, 'clearTimeout', clear),
      replace(globalThis, 'clearInterval', clear),
      replace(performance, 'now', monotonic),
      replace(Math, 'random', this.random),
      replace(AbortSignal, 'timeout', (ms: number) => {
        const controller = new AbortController();
        new Timer(
          () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
          ms,
        );
        return controller.signal;
      }),
      replace(timers, 'setTimeout', delay),
      replace(
        timers,
        'setImmediate',
        (value: unknown) => new Promise((resolve) => time.after(0, () => resolve(value))),
      ),
      replace(crypto, 'randomBytes', bytes),
      ...this.replaced.map(([owner, name, value]) => replace(owner, name, value)),
    ];
    syncBuiltinESMExports();
    return () => {
      for (const each of undo.toReversed()) each();
      syncBuiltinESMExports();
    };
  }
}

/** Replaces a member of a global object; returns how to put it back. */
function replace(owner: object, name: string, value: unknown): () => void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  Object.defineProperty(owner, name, { value, configurable: true, writable: true });
  return () => {
    if (before) Object.defineProperty(owner, name, before);
    else Reflect.deleteProperty(owner, name);
  };
}
