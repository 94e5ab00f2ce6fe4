// What work costs ovn-northd.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { allocator, allocatorSettings } from '../operator/ovn/databases/northd.ts';
import type { Northd } from '../test/support/bed/northd.ts';
import { ovnPackages } from '../tools/ovn-packages.ts';
import { OvnUnavailableError, type OvnVersion, ovnRoot } from '../tools/ovn-root.ts';
import { type Cost, costOf } from './runner.ts';

/** ovn-northd rests if it does not run for so many milliseconds. */
const restMs = 150;

/** The version that docs/operate/scale.md names for large clusters, as long as Debian has it. */
export async function largeClusterOvn(): Promise<OvnVersion> {
  try {
    return (await ovnRoot('26.03')).version;
  } catch (error) {
    if (!(error instanceof OvnUnavailableError)) throw error;
    console.log(`  ${error.message}`);
    return '25.03';
  }
}

/** The command that runs ovn-northd as the image of that version does, with its allocator. */
export async function bundledNorthd(version: OvnVersion): Promise<readonly string[]> {
  if (version === '23.03') return ['ovn-northd'];
  const { tree } = await ovnPackages(version);
  const libraries = join(tree, 'usr/lib/x86_64-linux-gnu');
  const loader = [join(libraries, 'ld-linux-x86-64.so.2'), '--library-path', libraries, '--preload', allocator];
  return ['env', `MALLOC_CONF=${allocatorSettings}`, ...loader, join(tree, 'usr/bin/ovn-northd')];
}

/** Measures one ovn-northd. */
export class NorthdMeter {
  readonly #northd: Northd;
  #used = 0;

  constructor(northd: Northd) {
    this.#northd = northd;
  }

  /** Waits until the southbound database has everything; what that cost since ovn-northd began, or since the last time. */
  async synced(): Promise<Cost> {
    const { wall } = await costOf(() => this.#northd.sync());
    const used = secondsOf(this.#northd.pid);
    const cpu = used - this.#used;
    this.#used = used;
    return { wall, cpu };
  }

  /** Waits until ovn-northd has also taken up its own writes, and rests. */
  async quiet(): Promise<void> {
    await this.#northd.sync();
    await this.#rest();
  }

  async #rest(): Promise<void> {
    for (let before = -1; before !== this.#used; ) {
      before = this.#used;
      await delay(restMs);
      this.#used = secondsOf(this.#northd.pid);
    }
  }

  /** Seconds of processor time for one change, with all that follows from it. */
  async of(change: () => Promise<void>): Promise<number> {
    const before = secondsOf(this.#northd.pid);
    await change();
    await this.#rest();
    // Asking costs a part of a pod's time, so it is left out for small changes. After a large one ovn-northd waits long for the database.
    if (this.#used - before > restMs / 1000) await this.quiet();
    return this.#used - before;
  }

  /** The mean cost of one of several changes. */
  async each(count: number, work: (index: number) => Promise<void>): Promise<Cost> {
    await this.synced();
    const used = this.#used;
    const { wall } = await costOf(async () => {
      for (let index = 0; index < count; index++) {
        await work(index);
        await this.synced();
      }
    });
    return { wall: wall / count, cpu: (this.#used - used) / count };
  }
}

/** Seconds of processor time of a program's threads: one change costs less than a tick, which is what /proc/PID/stat counts in. */
export function secondsOf(pid: number): number {
  const threads = readdirSync(`/proc/${pid}/task`);
  const nanoseconds = threads.map((thread) =>
    Number(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0]),
  );
  return nanoseconds.reduce((sum, each) => sum + each, 0) / 1e9;
}
