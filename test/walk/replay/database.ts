// A connection to one of a replay's databases.
import { patient } from '../../../tools/patience.ts';
import { Channel } from '../../support/recomputation/channel.ts';
import type { Row } from '../../support/recomputation/dumps.ts';
import type { Change } from './log.ts';

type Update = Record<string, Record<string, { readonly new?: Row }>>;

function operationOf({ table, id, before, written }: Change): object {
  if (before === undefined) return { op: 'insert', table, uuid: id, row: written };
  const where = [['_uuid', '==', ['uuid', id]]];
  return written ? { op: 'update', table, where, row: written } : { op: 'delete', table, where };
}

export class Database {
  /** How many transactions have changed a table that is watched. */
  updates = 0;
  readonly #name: string;
  readonly #channel: Channel;
  readonly #tables = new Map<string, Map<string, Row>>();

  constructor(name: string, endpoint: string) {
    this.#name = name;
    this.#channel = new Channel(endpoint, ([, update]) => this.#take(update as Update));
  }

  async watch(tables: readonly string[]): Promise<void> {
    for (const table of tables) this.#tables.set(table, new Map());
    const requests = Object.fromEntries(tables.map((table) => [table, {}]));
    this.#take(await this.#channel.call<Update>('monitor', this.#name, null, requests));
  }

  /** The present rows of the tables that are watched. Later changes do not affect the result. */
  snapshot(): (table: string) => readonly Row[] {
    const copies = new Map([...this.#tables].map(([table, rows]) => [table, [...rows.values()]]));
    return (table) => copies.get(table) ?? [];
  }

  /** Resolves when the updates of all earlier transactions have arrived, because the server sends them before any result. */
  async catchUp(): Promise<void> {
    await this.transact();
  }

  async transact(...operations: readonly object[]): Promise<void> {
    type Result = { readonly error?: string } | null;
    const results = await this.#channel.call<readonly Result[]>('transact', this.#name, ...operations);
    const failure = results.find((result) => result?.error);
    if (failure) throw new Error(`${this.#name} refused a transaction: ${JSON.stringify(failure)}`);
  }

  write(changes: readonly Change[], preparations: readonly object[] = []): Promise<void> {
    return this.transact(...preparations, ...changes.map(operationOf));
  }

  /** Waits until some rows of a table have this value, or none. */
  async waitFor(table: string, column: string, value: unknown, rows: 'some' | 'none'): Promise<void> {
    const [where, until] = [[[column, '==', value]], rows === 'some' ? '!=' : '=='];
    await this.transact({ op: 'wait', table, where, columns: [], until, rows: [], timeout: patient(50_000) });
  }

  #take(update: Update): void {
    this.updates += 1;
    for (const [table, rows] of Object.entries(update))
      for (const [id, { new: row }] of Object.entries(rows))
        if (row) this.#tables.get(table)!.set(id, { ...row, _uuid: ['uuid', id] });
        else this.#tables.get(table)!.delete(id);
  }
}
