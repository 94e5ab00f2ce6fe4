// What a change costs each program of a cluster, with all that follows from it.
import { setTimeout as delay } from 'node:timers/promises';
import { endedChildrenSeconds, residentMiB } from '../../test/support/expect/cpu-time.ts';
import { median } from '../measurement.ts';
import { secondsOf } from '../northd-meter.ts';
import { rounded, step } from '../runner.ts';

/** A figure for each program. */
export type ByProgram = Readonly<Record<string, number>>;

/** What one change cost. */
export interface ChangeCost {
  readonly cpuMs: ByProgram;
  /** How often ovn-northd computed all logical flows. */
  readonly recomputations: number;
  /** Seconds until the change itself had its result. */
  readonly seconds: number;
}

/** The programs rest if together they use less than `cpuMs` in a period. */
const REST = { periodMs: 400, cpuMs: 20 } as const;

/** The lowest of these samples counts, because a program may still be collecting the garbage of an earlier change. */
const IDLE = { samples: 3, seconds: 5 } as const;

/** The controller would write changes that come closer together in one transaction. */
const SERIES_GAP_MS = 600;

/** Figures as text. */
export const told = (parts: ByProgram): string =>
  Object.entries(parts)
    .map(([name, value]) => `${name} ${rounded(value)}`)
    .join(', ');

/** Measures the programs that run at the time. */
export class Meter {
  readonly #programs: () => ByProgram;
  readonly #recomputations: () => Promise<number>;
  /** The milliseconds of CPU time that each program uses in a second without any change. */
  #idleMs: ByProgram = {};

  /** @param programs their process ids */
  constructor(programs: () => ByProgram, recomputations: () => Promise<number>) {
    this.#programs = programs;
    this.#recomputations = recomputations;
  }

  /** Resolves when all programs have rested for so many periods. The API server never does, so it is left out. */
  async rest(periods = 1): Promise<void> {
    const used = (): number =>
      Object.entries(this.#cpuMs()).reduce((sum, [name, ms]) => sum + (name === 'API server' ? 0 : ms), 0);
    for (
      let before = Number.NEGATIVE_INFINITY;
      used() - before > periods * REST.cpuMs;
      await delay(periods * REST.periodMs)
    )
      before = used();
  }

  /** Measures what the programs use without any change. Later figures leave that out, because a change takes longer beside more tenants. */
  async calibrate(): Promise<void> {
    await this.rest(10);
    const samples: ByProgram[] = [];
    for (let sample = 0; sample < IDLE.samples; sample++) {
      const before = this.#cpuMs();
      await delay(IDLE.seconds * 1000);
      samples.push(mapped(this.#cpuMs(), (ms, name) => (ms - before[name]!) / IDLE.seconds));
    }
    this.#idleMs = mapped(samples[0]!, (_, name) => Math.min(...samples.map((each) => each[name]!)));
    step(`CPU ms in a second without changes: ${told(this.#idleMs)}`);
  }

  /** Measures one change. */
  async of(change: () => Promise<unknown>): Promise<ChangeCost> {
    await this.rest();
    const recomputations = await this.#recomputations();
    const [before, started] = [this.#cpuMs(), performance.now()];
    await change();
    const seconds = (performance.now() - started) / 1000;
    await this.rest();
    const elapsed = (performance.now() - started) / 1000;
    const cpuMs = mapped(this.#cpuMs(), (ms, name) =>
      Math.max(1, ms - (before[name] ?? 0) - elapsed * (this.#idleMs[name] ?? 0)),
    );
    return { cpuMs, seconds, recomputations: (await this.#recomputations()) - recomputations };
  }

  /** The mean of some small changes that follow each other. One of them alone costs less than the programs' periodic work. */
  async ofSeries(count: number, change: (index: number) => Promise<unknown>): Promise<ChangeCost> {
    const { cpuMs, seconds, recomputations } = await this.of(async () => {
      for (let index = 0; index < count; index++) await Promise.all([change(index), delay(SERIES_GAP_MS)]);
    });
    return { cpuMs: mapped(cpuMs, (ms) => ms / count), seconds: seconds / count, recomputations };
  }

  /** The medians of some changes of one sort, and the most recomputations that one of them caused. */
  async ofEach(
    rounds: number,
    change: (round: number) => Promise<unknown>,
    before: () => Promise<void>,
  ): Promise<ChangeCost> {
    const costs: ChangeCost[] = [];
    for (let round = 0; round < rounds; round++) {
      await before();
      costs.push(await this.of(() => change(round)));
    }
    return {
      cpuMs: mapped(costs[0]!.cpuMs, (_, name) => median(costs.map(({ cpuMs }) => cpuMs[name]!))),
      seconds: median(costs.map(({ seconds }) => seconds)),
      recomputations: Math.max(...costs.map(({ recomputations }) => recomputations)),
    };
  }

  /** Resident MiB. */
  memory(): ByProgram {
    return mapped(this.#programs(), (program) => residentMiB({ program }));
  }

  /** With the programs that an agent has started and that have ended. */
  #cpuMs(): ByProgram {
    return mapped(this.#programs(), (pid) => 1000 * (secondsOf(pid) + endedChildrenSeconds(pid)));
  }
}

const mapped = (parts: ByProgram, figure: (value: number, name: string) => number): ByProgram =>
  Object.fromEntries(Object.entries(parts).map(([name, value]) => [name, figure(value, name)]));
