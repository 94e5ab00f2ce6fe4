// One northbound server for a test file, emptied between tests, and a second client as the hand of everybody else.
import { writeFile } from 'node:fs/promises';
import { silentLog } from '../../../src/log.ts';
import { northbound } from '../../../src/northbound/ownership.ts';
import { type Operation, OvsdbClient, type Row } from '../../../src/ovsdb/index.ts';
import type { OvnVersion } from '../../../tools/ovn-root.ts';
import { patient } from '../../../tools/patience.ts';
import { OvsdbBed, type OvsdbServer } from '../bed/ovsdb-server.ts';

/** Tables in which anything of ours, or of a foreigner in these tests, can stand. */
const looked = Object.keys(northbound.tables);
/** What children of others refer to strongly: it goes after them. */
const referred = ['HA_Chassis_Group', 'Address_Set', 'Sample_Collector'];
/** Tables whose rows have no parent row, in an order in which they can be emptied. */
const written = [
  looked.filter((table) => {
    const rules = northbound.tables[table];
    return !rules?.parent && !rules?.garbageCollected && !referred.includes(table);
  }),
  referred,
];

/** A northbound database and another client that reads and writes it. */
export class NorthboundBed {
  readonly server: OvsdbServer;
  readonly hand: OvsdbClient;
  readonly #bed: OvsdbBed;

  private constructor(bed: OvsdbBed, server: OvsdbServer) {
    this.#bed = bed;
    this.server = server;
    this.hand = new OvsdbClient({
      database: 'OVN_Northbound',
      endpoints: [server.endpoint],
      tables: Object.fromEntries(looked.map((table) => [table, 'all' as const])),
      log: silentLog,
    });
    this.hand.start();
  }

  static async create(version?: OvnVersion): Promise<NorthboundBed> {
    const bed = await OvsdbBed.create(version);
    const server = await bed.standalone({ file: bed.root.schema('ovn-nb') });
    const made = new NorthboundBed(bed, server);
    await made.hand.synced(AbortSignal.timeout(patient(15_000)));
    return made;
  }

  get endpoint(): string {
    return this.server.endpoint;
  }

  async write(...operations: readonly Operation[]): Promise<void> {
    await this.hand.transact(operations, AbortSignal.timeout(patient(15_000)));
  }

  /** Backs the database up and restores it with OVSDB's own tools: nothing is lost, and every row gets another UUID. */
  async restoreWithTools(): Promise<void> {
    const file = this.#bed.path('backup');
    await writeFile(file, await this.#bed.tool('ovsdb-client', ['backup', this.endpoint, 'OVN_Northbound']));
    // It wants a file as its standard input, not a pipe.
    const restore = 'exec ovsdb-client restore "$0" OVN_Northbound < "$1"';
    await this.#bed.tool('sh', ['-c', restore, this.endpoint, file]);
  }

  /** Resolves when `look` says true; asked again after each change of the database. */
  async until(look: () => Promise<boolean>): Promise<void> {
    const deadline = AbortSignal.timeout(patient(30_000));
    let wake = (): void => {};
    this.hand.replica.on('changes', () => wake());
    for (;;) {
      const changed = new Promise<void>((resolve, reject) => {
        wake = resolve;
        deadline.addEventListener('abort', () => reject(deadline.reason), { once: true });
      });
      if (await look()) return;
      await changed;
    }
  }

  /** Empties the database. */
  async wipe(): Promise<void> {
    for (const tables of written)
      await this.write(
        ...tables
          .filter((table) => this.hand.has(table))
          .map((table): Operation => ({ op: 'delete', table, where: [] })),
      );
  }

  /** The rows of a table as the hand's replica shows them after everything that was committed before the call. */
  async rows(table: string): Promise<readonly Row[]> {
    await this.caughtUp();
    return [...this.hand.replica.table(table).rows()];
  }

  /** Resolves when the hand's replica holds everything that was committed before the call: its own reply comes after the updates. */
  async caughtUp(): Promise<void> {
    await this.hand.transact([{ op: 'comment', comment: 'are we there yet' }], AbortSignal.timeout(patient(15_000)));
  }

  /** Every row of every table, without what is not compared: for "nothing changed". */
  async dump(): Promise<ReadonlyMap<string, Row>> {
    await this.caughtUp();
    return new Map(
      looked
        .filter((table) => table !== 'NB_Global')
        .flatMap((table) =>
          [...this.hand.replica.table(table).rows()].map(
            (row) => [`${table} ${row._uuid}`, structuredClone(row)] as const,
          ),
        ),
    );
  }

  async remove(): Promise<void> {
    await this.hand.stop();
    await this.#bed.remove();
  }
}
