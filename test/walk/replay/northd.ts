// The replay of a northbound log into ovn-northd.
import type { OvsdbBed } from '../../support/bed/ovsdb-server.ts';
import { Daemon } from '../../support/bed/processes.ts';
import { Channel } from '../../support/recomputation/channel.ts';
import { type Difference, differenceOf, southboundOf, southboundTables } from '../../support/recomputation/dumps.ts';
import { withoutHarmless } from '../../support/recomputation/harmless.ts';
import { Database } from './database.ts';
import { isUpdate, type Transaction } from './log.ts';
import type { Plan, Subject } from './replay.ts';

/** The new ovn-northd writes its own part of the database, and the replay owns NB_Global. */
export const northdPlan = (log: readonly Transaction[]): Plan => ({
  transactions: log
    .filter(({ comment }) => comment !== 'ovn-northd')
    .map((each) => ({ ...each, changes: each.changes.filter(({ table }) => table !== 'NB_Global') }))
    .filter(({ changes }) => changes.length > 0),
  comparisonRate: 0.4,
  start: (bed) => Northd.start(bed),
});

class Northd implements Subject {
  daemon!: Daemon;
  readonly #bed: OvsdbBed;
  readonly #flags: readonly string[];
  readonly #northbound: Database;
  readonly #southbound: Database;
  #control!: Channel;
  #sequence = 0;

  private constructor(bed: OvsdbBed, northbound: string, southbound: string) {
    this.#bed = bed;
    this.#flags = [`--ovnnb-db=${northbound}`, `--ovnsb-db=${southbound}`];
    this.#northbound = new Database('OVN_Northbound', northbound);
    this.#southbound = new Database('OVN_Southbound', southbound);
  }

  static async start(bed: OvsdbBed): Promise<Northd> {
    const northbound = await bed.standalone({ file: bed.root.schema('ovn-nb') });
    const southbound = await bed.standalone({ file: bed.root.schema('ovn-sb') });
    const northd = new Northd(bed, northbound.endpoint, southbound.endpoint);
    await northd.#southbound.watch(southboundTables());
    await northd.#northbound.transact({ op: 'insert', table: 'NB_Global', row: {} });
    await northd.#startDaemon();
    return northd;
  }

  /** docs/decisions/incremental-northd.md has the list. */
  causesRecomputation({ changes }: Transaction): boolean {
    return changes.some(
      (change) =>
        /^(Logical_Router_|QoS|Chassis_Template_Var|HA_Chassis)/.test(change.table) ||
        (/^Logical_(Switch|Router)$/.test(change.table) && !isUpdate(change)),
    );
  }

  /** The controller inserts no row again before ovn-northd has seen its deletion. */
  canJoin(batch: readonly Transaction[], { changes }: Transaction): boolean {
    const changed = new Set(batch.flatMap((each) => each.changes.map(({ id }) => id)));
    return !changes.some(({ id, before }) => before === undefined && changed.has(id));
  }

  write({ changes }: Transaction): Promise<void> {
    return this.#northbound.write(changes);
  }

  /** ovn-northd also reacts to its own writes. */
  async settle(): Promise<void> {
    for (let updates = -1; updates !== this.#southbound.updates; ) {
      updates = this.#southbound.updates;
      await this.#northbound.transact({
        op: 'update',
        table: 'NB_Global',
        where: [],
        row: { nb_cfg: ++this.#sequence },
      });
      await this.#northbound.waitFor('NB_Global', 'sb_cfg', this.#sequence, 'some');
      await this.#southbound.catchUp();
    }
  }

  async recomputations(): Promise<number> {
    return Number(await this.#control.call('inc-engine/show-stats', 'lflow', 'recompute'));
  }

  compare(): Promise<Difference> {
    return this.#changesBy(() => this.#control.call('inc-engine/recompute'));
  }

  compareWithRestart(): Promise<Difference> {
    return this.#changesBy(async () => {
      await this.daemon.kill();
      await this.#startDaemon();
    });
  }

  async #changesBy(action: () => Promise<unknown>): Promise<Difference> {
    const [before, updates] = [this.#southbound.snapshot(), this.#southbound.updates];
    await action();
    await this.settle();
    if (this.#southbound.updates === updates) return { missing: [], stale: [] };
    const fresh = southboundOf(this.#southbound.snapshot()).lines;
    return withoutHarmless(differenceOf(southboundOf(before).lines, fresh), []);
  }

  async #startDaemon(): Promise<void> {
    const path = this.#bed.path('northd.ctl');
    this.daemon = await Daemon.start({
      name: 'ovn-northd',
      manifest: this.#bed.manifest,
      command: ['ovn-northd', ...this.#flags, `--unixctl=${path}`],
      env: this.#bed.root.env,
      ready: { kind: 'socket', path },
    });
    this.#control = new Channel(path);
  }
}
