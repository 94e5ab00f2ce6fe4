// A model of ovsdb-server for simulations: connections with conditional monitors and locks, as `model.test.ts` compares them with the real one.
import { FrameReader } from '../../../src/ovsdb/frame-reader.ts';
import { type ColumnSchema, parseSchema } from '../../../src/ovsdb/schema.ts';
import type { Json } from './json.ts';
import type { SimulatedStream, StreamServer } from './network.ts';
import { Database, type Row, type Tables } from './ovsdb-database.ts';
import { differences, whole } from './ovsdb-updates.ts';
import type { Process, Time } from './time.ts';

interface Monitor {
  readonly connection: Connection;
  readonly id: unknown;
  readonly columns: ReadonlyMap<string, readonly ColumnSchema[]>;
}

interface Connection {
  readonly stream: SimulatedStream;
  readonly send: (message: unknown) => void;
}

/** Answers a request that is refused. */
class RpcError extends Error {}

/** The model. */
export class OvsdbServer implements StreamServer {
  readonly process: Process;
  readonly #json: unknown;
  readonly #database: Database;
  #transactions = 0;
  readonly #connections = new Set<Connection>();
  readonly #monitors = new Set<Monitor>();
  readonly #locks = new Map<unknown, readonly Connection[]>();
  /** Called after each change. */
  onChange: () => void = () => {};
  /** Called after each transaction of a program that changed something. */
  onWrite: (by: Process) => void = () => {};

  constructor(time: Time, process: Process, schema: unknown) {
    this.process = process;
    this.#json = schema;
    this.#database = new Database(parseSchema(schema), time.random, (before, after) => this.#tell(before, after));
  }

  rows(table: string): ReadonlyMap<string, Row> {
    return this.#database.tables.get(table) ?? new Map();
  }

  snapshot(): Tables {
    return new Map([...this.#database.tables].map(([name, rows]) => [name, new Map(rows)]));
  }

  /** Starts with another database file: all connections break. Without a file it is empty. */
  restart(content: Tables = new Map()): void {
    const names = [...this.#database.tables.keys()];
    this.#database.tables = new Map(names.map((name) => [name, new Map(content.get(name))]));
    for (const { stream } of [...this.#connections]) stream.destroy();
    this.#connections.clear();
    this.#monitors.clear();
    this.#locks.clear();
    this.onChange();
  }

  /** What `ovsdb-client restore` does: one transaction that replaces all rows, with new UUIDs. */
  restoreWithTools(content: Tables): void {
    this.#database.replace(content);
  }

  /** A transaction of the world's own. */
  transact(operations: readonly Json[]): readonly Json[] {
    return this.#database.transact(operations, () => true);
  }

  accept(stream: SimulatedStream): void {
    const connection: Connection = { stream, send: (message) => stream.write(JSON.stringify(message)) };
    this.#connections.add(connection);
    const reader = new FrameReader();
    stream.on('data', (chunk: Buffer) => {
      for (const message of reader.push(chunk)) this.#receive(connection, message as Json);
    });
    stream.on('close', () => this.#forget(connection));
  }

  #tell(before: Tables, after: Tables): void {
    this.#transactions++;
    for (const { connection, id, columns } of this.#monitors) {
      const changed = [...columns].flatMap(([name, some]) => {
        const rows = differences(some, before.get(name)!, after.get(name)!);
        return Object.keys(rows).length > 0 ? [[name, rows]] : [];
      });
      if (changed.length === 0) continue;
      connection.send({ method: 'update3', params: [id, this.#lastId(), Object.fromEntries(changed)], id: null });
    }
    this.onChange();
  }

  #forget(connection: Connection): void {
    this.#connections.delete(connection);
    for (const monitor of this.#monitors) if (monitor.connection === connection) this.#monitors.delete(monitor);
    for (const name of [...this.#locks.keys()]) this.#unlock(name, connection);
  }

  #unlock(name: unknown, connection: Connection): void {
    const [holder, ...waiting] = this.#locks.get(name) ?? [];
    const rest = [holder, ...waiting].filter((each) => each !== undefined && each !== connection) as Connection[];
    this.#locks.set(name, rest);
    if (holder === connection) rest[0]?.send({ method: 'locked', params: [name], id: null });
  }

  #receive(connection: Connection, { method, params, id }: Json): void {
    if (method === undefined || method === 'cancel') return;
    const before = this.#transactions;
    try {
      connection.send({ id, result: this.#answer(connection, method, params), error: null });
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      connection.send({ id, result: null, error: error.message });
    }
    if (this.#transactions !== before) this.onWrite(connection.stream.client);
  }

  #answer(connection: Connection, method: string, params: Json): unknown {
    const [first, ...rest] = params;
    switch (method) {
      case 'echo':
        return params;
      case 'get_schema':
        if (first !== this.#database.schema.name) throw new RpcError('unknown database');
        return this.#json;
      case 'monitor_cond_since':
        return [false, this.#lastId(), this.#monitor(connection, rest[0], rest[1])];
      case 'transact':
        return this.#database.transact(rest, (name) => this.#locks.get(name)?.[0] === connection);
      case 'lock': {
        const queue = this.#locks.get(first) ?? [];
        this.#locks.set(first, [...queue, connection]);
        return { locked: queue.length === 0 };
      }
      case 'unlock':
        this.#unlock(first, connection);
        return {};
      default:
        throw new RpcError('unknown method');
    }
  }

  #lastId(): string {
    return `00000000-0000-4000-9000-${String(this.#transactions).padStart(12, '0')}`;
  }

  #monitor(connection: Connection, id: unknown, requests: Json): object {
    const columns = new Map(
      Object.keys(requests).map((name) => {
        const table = this.#database.schema.tables.get(name)!;
        const wanted: readonly string[] = requests[name][0].columns ?? [...table.columns.keys()];
        return [name, wanted.map((column) => table.columns.get(column)!)] as const;
      }),
    );
    this.#monitors.add({ connection, id, columns });
    const dump = (name: string, some: readonly ColumnSchema[]) =>
      Object.fromEntries([...this.rows(name)].map(([uuid, row]) => [uuid, { initial: whole(some, row) }]));
    return Object.fromEntries([...columns].map(([name, some]) => [name, dump(name, some)]));
  }
}
