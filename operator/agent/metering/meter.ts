/** Keeps the totals of a node's traffic current, and in a file for the next agent. A boot empties that file's folder, as it does the flows. */
import { readFile } from 'node:fs/promises';
import type { Log } from '../../../src/log.ts';
import { CommandError } from '../host/command.ts';
import { replaceFile } from '../host/replace-file.ts';
import { FlowReader, type FlowSources, lacksDatapathNames } from './flow-reader.ts';
import { type Total, Totals } from './totals.ts';

export interface MeterOptions extends FlowSources {
  readonly file: string;
  readonly tenantOf: (vpc: string) => string | undefined;
  readonly onBug: (error: unknown) => void;
  readonly log: Log;
}

/** The meter of one node. */
export class TrafficMeter {
  readonly #options: MeterOptions;
  readonly #reader: FlowReader;
  #totals = new Totals();
  #isSaved = true;
  #isRunning = false;
  #updating: Promise<void> | undefined;
  #updatedAt = -Infinity;
  #problem: string | undefined;

  constructor(options: MeterOptions) {
    this.#options = options;
    this.#reader = new FlowReader(options);
  }

  /** Empty while they are not saved. Prometheus would take the next agent's lower values for a reset, and count all of them again. */
  get totals(): readonly Readonly<Total>[] {
    return this.#isSaved ? this.#totals.all : [];
  }

  /** Whether the last reading has succeeded. */
  get isWorking(): boolean {
    return this.#updatedAt > -Infinity && this.#problem === undefined;
  }

  /** Continues with the totals of the previous agent, which must have ended. */
  async start(): Promise<void> {
    this.#totals = Totals.parse(await readFile(this.#options.file, 'utf8').catch(() => ''));
    this.#isRunning = true;
  }

  /** A reading that is under way is discarded, and the next agent repeats it. */
  stop(): void {
    this.#isRunning = false;
  }

  /** Reads the flows, unless the totals are younger than `maxAgeMs`. Callers share a reading that is under way. */
  async update(maxAgeMs: number): Promise<void> {
    if (this.#isRunning && performance.now() - this.#updatedAt >= maxAgeMs)
      this.#updating ??= this.#read()
        .catch((error: unknown) =>
          error instanceof CommandError ? this.#report(error.message) : this.#options.onBug(error),
        )
        .finally(() => {
          this.#updating = undefined;
          this.#updatedAt = performance.now();
        });
    await this.#updating;
  }

  async #read(): Promise<void> {
    const { zones, tenantOf, file } = this.#options;
    if (lacksDatapathNames(zones())) return this.#report('this version of OVN is too old; upgrade to 25.03 or later');
    const reading = await this.#reader.read();
    if (!this.#isRunning) return;
    this.#totals.add(reading, tenantOf);
    this.#isSaved = false;
    try {
      await replaceFile(file, this.#totals.serialize(), 0o600);
      this.#isSaved = true;
      this.#report(undefined);
    } catch (error) {
      this.#report(`cannot write ${file} (${(error as NodeJS.ErrnoException).code})`);
    }
  }

  #report(problem: string | undefined): void {
    // On a new node the agent starts before the bridge exists.
    const level = this.#updatedAt === -Infinity ? 'info' : 'warn';
    if (problem !== undefined && problem !== this.#problem)
      this.#options.log[level]('cannot count the traffic of Vpcs', { problem });
    this.#problem = problem;
  }
}
