// Rows and transactions of a model of ovsdb-server: references, garbage collection and unique indexes as RFC 7047 and ovsdb-server(7) have them.
import {
  type ColumnSchema,
  type DatabaseSchema,
  implicitColumns,
  type TableSchema,
} from '../../../src/ovsdb/schema.ts';
import { type Atom, decodeValue, defaultValue, sameValue, type Value } from '../../../src/ovsdb/value.ts';
import type { Json } from './json.ts';
import { whole } from './ovsdb-updates.ts';

export type Row = Readonly<Record<string, Value>>;
export type Tables = ReadonlyMap<string, ReadonlyMap<string, Row>>;

/** What a transaction is refused with. */
class Refused extends Error {
  readonly error: string;
  constructor(error: string, details: string) {
    super(details);
    this.error = error;
  }
}

/** The content of a database. */
export class Database {
  readonly schema: DatabaseSchema;
  tables: Map<string, Map<string, Row>>;
  readonly #random: () => number;
  readonly #onCommit: (before: Tables, after: Tables) => void;

  constructor(schema: DatabaseSchema, random: () => number, onCommit: (before: Tables, after: Tables) => void) {
    this.schema = schema;
    this.#random = random;
    this.#onCommit = onCommit;
    this.tables = new Map([...schema.tables.keys()].map((name) => [name, new Map()]));
  }

  /** What `ovsdb-client restore` does: one transaction that replaces all rows, with new UUIDs. */
  replace(content: Tables): void {
    const fresh = new Map<string, string>();
    for (const rows of content.values()) for (const uuid of rows.keys()) fresh.set(uuid, this.#uuid());
    const renew = (value: Value): Value => {
      const one = (atom: Atom): Atom => fresh.get(String(atom)) ?? atom;
      if (value instanceof Set) return new Set([...(value as ReadonlySet<Atom>)].map(one));
      if (value instanceof Map) return new Map([...value].map(([key, atom]) => [one(key), one(atom)]));
      return value === undefined ? undefined : one(value as Atom);
    };
    const next = new Map<string, Map<string, Row>>();
    for (const [name, rows] of content) {
      const { columns } = this.schema.tables.get(name)!;
      const renewed = [...rows].map(([uuid, row]): [string, Row] => [
        fresh.get(uuid)!,
        Object.fromEntries(
          Object.entries(row).map(([column, value]) => [column, refers(columns.get(column)!) ? renew(value) : value]),
        ),
      ]);
      next.set(name, new Map(renewed));
    }
    this.#commit(next);
  }

  /** Runs a transaction as it comes from the wire. `holds` says whether its sender has a lock. */
  transact(
    operations: readonly Readonly<Record<string, Json>>[],
    holdsLock: (name: string) => boolean,
  ): readonly unknown[] {
    const next = new Map([...this.tables]);
    const names = new Map<string, string>();
    for (const { op, 'uuid-name': name, uuid } of operations)
      if (op === 'insert' && name) names.set(name, uuid ?? this.#uuid());
    const results: unknown[] = [];
    const deleted = new Set<string>();
    try {
      for (const operation of operations)
        results.push(this.#operate(next, resolve(operation, names) as never, holdsLock, deleted));
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      results.push({ error: error.error, details: error.message });
      return [...results, ...operations.slice(results.length).map(() => null)];
    }
    try {
      this.#commit(next);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      return [...results, { error: error.error, details: error.message }];
    }
    return results;
  }

  #operate(
    tables: Map<string, Map<string, Row>>,
    operation: Readonly<Record<string, Json>>,
    holdsLock: (name: string) => boolean,
    deleted: Set<string>,
  ): unknown {
    const { op, table: name, where } = operation;
    if (op === 'comment' || op === 'commit') return {};
    if (op === 'abort') throw new Refused('aborted', 'aborted by request');
    if (op === 'assert') {
      if (holdsLock(operation.lock)) return {};
      throw new Refused('not owner', `Asserted lock ${operation.lock} not held.`);
    }
    const table = this.schema.tables.get(name);
    if (!table) throw new Refused('syntax error', `No table named ${name}.`);
    const rows = tables.get(name)!;
    const writable = (): Map<string, Row> => {
      const copy = rows === this.tables.get(name) ? new Map(rows) : rows;
      tables.set(name, copy);
      return copy;
    };
    if (op === 'insert') {
      const uuid = operation.uuid ?? operation.chosen ?? this.#uuid();
      if (rows.has(uuid) || deleted.has(uuid))
        throw new Refused('duplicate uuid', `This UUID would duplicate a UUID already present: ${uuid}`);
      const defaults = Object.fromEntries([...table.columns].map(([column, schema]) => [column, defaultValue(schema)]));
      writable().set(uuid, { ...defaults, ...decodeRow(table, operation.row) });
      return { uuid: ['uuid', uuid] };
    }
    const [column, test, wire] = where[0] ?? [];
    const isOne = column === '_uuid' && test === '==' && rows.has(wire[1]);
    const found = (isOne ? [[wire[1], rows.get(wire[1])] as [string, Row]] : [...rows]).filter(([uuid, row]) =>
      (where as readonly [string, string, unknown][]).every((each) => holds(table, uuid, row, each)),
    );
    switch (op) {
      case 'select': {
        const columns = [...implicitColumns.values(), ...table.columns.values()].filter(
          (column) => column.name !== '_version' && (operation.columns?.includes(column.name) ?? true),
        );
        return { rows: found.map(([uuid, row]) => whole(columns, { ...row, _uuid: uuid }, true)) };
      }
      case 'update': {
        const values = decodeRow(table, operation.row);
        for (const [uuid, row] of found) writable().set(uuid, { ...row, ...values });
        return { count: found.length };
      }
      case 'mutate':
        for (const [uuid, row] of found)
          writable().set(
            uuid,
            operation.mutations.reduce((at: Row, each: Json) => mutated(table, at, each), row),
          );
        return { count: found.length };
      case 'delete':
        for (const [uuid] of found) {
          writable().delete(uuid);
          deleted.add(uuid);
        }
        return { count: found.length };
      case 'wait': {
        const key = (row: Row): string =>
          JSON.stringify(operation.columns.map((column: string) => canonical(row[column])));
        const [is, wanted] = [
          found.map(([, row]) => row),
          operation.rows.map((row: object) => decodeRow(table, row)),
        ].map((some) => new Set(some.map(key))) as [Set<string>, Set<string>];
        const isEqual = is.size === wanted.size && [...is].every((each) => wanted.has(each));
        if (isEqual === (operation.until === '==')) return {};
        throw new Refused('timed out', '"wait" timed out');
      }
      default:
        throw new Refused('syntax error', `No operation "${op}".`);
    }
  }

  /** Checks references and indexes, collects garbage, and tells the monitors. */
  #commit(next: Map<string, Map<string, Row>>): void {
    const changed = [...next].filter(([name, rows]) => rows !== this.tables.get(name));
    if (changed.length === 0) return;
    this.#settleReferences(next);
    for (const [name, rows] of next) {
      if (rows === this.tables.get(name)) continue;
      const { indexes, maxRows } = this.schema.tables.get(name)!;
      if (rows.size > maxRows)
        throw new Refused(
          'constraint violation',
          `transaction causes "${name}" table to contain ${rows.size} rows, greater than the schema-defined limit of ${maxRows} row(s)`,
        );
      for (const index of indexes) {
        const seen = new Set<string>();
        for (const row of rows.values()) {
          const key = JSON.stringify(index.map((column) => canonical(row[column])));
          if (seen.has(key))
            throw new Refused(
              'constraint violation',
              `Transaction causes multiple rows in "${name}" table to have identical values (${key}) for index on column "${index}".`,
            );
          seen.add(key);
        }
      }
    }
    const before = this.tables;
    this.tables = next;
    this.#onCommit(before, next);
  }

  #settleReferences(next: Map<string, Map<string, Row>>): void {
    for (let again = true; again; ) {
      again = false;
      const referred = new Set<string>();
      for (const [name, table] of this.schema.tables) {
        const referring = [...table.columns.values()].filter(refers);
        if (referring.length === 0) continue;
        for (const [uuid, row] of next.get(name)!) {
          for (const column of referring) {
            const dangling: Atom[] = [];
            for (const [type, atom] of references(column, row[column.name])) {
              const exists = next.get(type.refTable!)!.has(String(atom));
              if (type.refType === 'strong') {
                if (!exists)
                  throw new Refused(
                    'referential integrity violation',
                    `Table ${name} column ${column.name} row ${uuid} references nonexistent row ${atom} in table ${type.refTable}.`,
                  );
                referred.add(String(atom));
              } else if (!exists) dangling.push(atom);
            }
            if (dangling.length === 0) continue;
            let rows = next.get(name)!;
            if (rows === this.tables.get(name)) {
              rows = new Map(rows);
              next.set(name, rows);
            }
            rows.set(uuid, { ...rows.get(uuid)!, [column.name]: without(row[column.name], dangling) });
          }
        }
      }
      for (const [name, table] of this.schema.tables) {
        if (table.isRoot) continue;
        const garbage = [...next.get(name)!.keys()].filter((uuid) => !referred.has(uuid));
        if (garbage.length === 0) continue;
        const rows = new Map(next.get(name));
        for (const uuid of garbage) rows.delete(uuid);
        next.set(name, rows);
        again = true;
      }
    }
  }

  #uuid(): string {
    const hex = (): string =>
      Math.floor(this.#random() * 2 ** 32)
        .toString(16)
        .padStart(8, '0');
    return `${hex()}-${hex().slice(0, 4)}-4${hex().slice(0, 3)}-8${hex().slice(0, 3)}-${hex()}${hex().slice(0, 4)}`;
  }
}

const refers = ({ key, value }: ColumnSchema): boolean => key.refTable !== undefined || value?.refTable !== undefined;

function* references({ key, value }: ColumnSchema, held: Value): Generator<[ColumnSchema['key'], Atom]> {
  if (held === undefined) return;
  if (held instanceof Map)
    for (const [k, v] of held) {
      if (key.refTable) yield [key, k];
      if (value?.refTable) yield [value, v];
    }
  else for (const atom of held instanceof Set ? (held as ReadonlySet<Atom>) : [held as Atom]) yield [key, atom];
}

function without(held: Value, gone: readonly Atom[]): Value {
  if (held instanceof Set) return new Set([...held].filter((atom) => !gone.includes(atom)));
  if (held instanceof Map)
    return new Map([...held].filter(([key, value]) => !gone.includes(key) && !gone.includes(value)));
  return undefined;
}

/** Replaces names that this transaction gave to new rows. */
function resolve(json: unknown, names: ReadonlyMap<string, string>): unknown {
  if (Array.isArray(json))
    return json[0] === 'named-uuid'
      ? ['uuid', names.get(json[1]) ?? json[1]]
      : json.map((each) => resolve(each, names));
  if (typeof json !== 'object' || json === null) return json;
  const all = Object.fromEntries(Object.entries(json).map(([key, value]) => [key, resolve(value, names)]));
  return 'uuid-name' in all ? { ...all, chosen: names.get(String(all['uuid-name'])) } : all;
}

function decodeRow(table: TableSchema, json: object): Row {
  return Object.fromEntries(
    Object.entries(json).map(([name, wire]) => {
      const column = table.columns.get(name);
      if (!column) throw new Refused('syntax error', `No column ${name} in table ${table.name}.`);
      return [name, checked(column, decodeValue(column, wire))];
    }),
  );
}

function checked(column: ColumnSchema, value: Value): Value {
  const allowed = column.key.enum;
  for (const atom of value instanceof Set ? value : value instanceof Map ? value.keys() : [value])
    if (atom !== undefined && allowed && !allowed.includes(atom as string))
      throw new Refused('constraint violation', `${atom} is not one of the allowed values`);
  return value;
}

const canonical = (value: Value): unknown =>
  value instanceof Set
    ? [...value].sort()
    : value instanceof Map
      ? [...value].sort(([a], [b]) => (a < b ? -1 : 1))
      : (value ?? null);

function holds(
  table: TableSchema,
  uuid: string,
  row: Row,
  [name, test, wire]: readonly [string, string, unknown],
): boolean {
  if (name === '_uuid') return (uuid === (wire as readonly string[])[1]) === (test !== '!=');
  const column = table.columns.get(name)!;
  const is = row[name];
  const wanted = decodeValue(column, wire);
  switch (test) {
    case '==':
      return sameValue(is, wanted);
    case '!=':
      return !sameValue(is, wanted);
    case 'includes':
      if (wanted instanceof Map)
        return [...wanted].every(([key, value]) => (is as ReadonlyMap<Atom, Atom>).get(key) === value);
      if (wanted instanceof Set) return [...wanted].every((atom) => (is as ReadonlySet<Atom>).has(atom));
      return wanted === undefined || is === wanted;
    default:
      throw new Error(`the model does not know condition ${test}`);
  }
}

function mutated(table: TableSchema, row: Row, [name, mutator, wire]: readonly [string, string, Json]): Row {
  const column = table.columns.get(name)!;
  const is = row[name];
  if (mutator === '+=') return { ...row, [name]: (is as number) + wire };
  if (is instanceof Map) {
    const next = new Map(is as ReadonlyMap<Atom, Atom>);
    const isKeys = wire[0] !== 'map';
    const pairs: readonly [Atom, Atom?][] = isKeys
      ? [...(decodeValue({ ...column, shape: 'set', value: undefined }, wire) as ReadonlySet<Atom>)].map((key) => [key])
      : [...(decodeValue(column, wire) as ReadonlyMap<Atom, Atom>)];
    for (const [key, value] of pairs) {
      if (mutator === 'insert') next.set(key, next.get(key) ?? (value as Atom));
      else if (isKeys || next.get(key) === value) next.delete(key);
    }
    return { ...row, [name]: next };
  }
  const next = new Set(is instanceof Set ? (is as ReadonlySet<Atom>) : is === undefined ? [] : [is as Atom]);
  for (const atom of decodeValue({ ...column, shape: 'set' }, wire) as ReadonlySet<Atom>) {
    if (mutator === 'insert') next.add(atom);
    else next.delete(atom);
  }
  return { ...row, [name]: column.shape === 'set' ? next : [...next][0] };
}
