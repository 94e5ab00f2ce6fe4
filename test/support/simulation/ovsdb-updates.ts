// What a model of ovsdb-server tells its monitors: rows and differences of rows (ovsdb-server(7), section 4.1.14).
import type { ColumnSchema } from '../../../src/ovsdb/schema.ts';
import { type Atom, defaultValue, encodeValue, sameValue, type Value } from '../../../src/ovsdb/value.ts';

type Row = Readonly<Record<string, Value>>;

/** A row for a monitor: without what has its default value. */
export function whole(columns: readonly ColumnSchema[], row: Row, all = false): object {
  return Object.fromEntries(
    columns.flatMap((column) => {
      const value = row[column.name];
      return !all && sameValue(value, defaultValue(column))
        ? []
        : [[column.name, encodeValue({ ...column, min: 0 }, value)]];
    }),
  );
}

/** `<table-update2>` of ovsdb-server(7), section 4.1.14. */
export function differences(
  columns: readonly ColumnSchema[],
  before: ReadonlyMap<string, Row>,
  after: ReadonlyMap<string, Row>,
) {
  const updates: Record<string, unknown> = {};
  if (before === after) return updates;
  for (const [uuid, row] of after) {
    const old = before.get(uuid);
    if (old === row) continue;
    if (!old) updates[uuid] = { insert: whole(columns, row) };
    else {
      const changed = columns.filter(({ name }) => !sameValue(old[name], row[name]));
      if (changed.length > 0)
        updates[uuid] = {
          modify: Object.fromEntries(
            changed.map((column) => [column.name, change(column, old[column.name], row[column.name])]),
          ),
        };
    }
  }
  for (const uuid of before.keys()) if (!after.has(uuid)) updates[uuid] = { delete: null };
  return updates;
}

function change(column: ColumnSchema, before: Value, after: Value): unknown {
  const lenient = { ...column, min: 0 };
  if (column.max === 1) return encodeValue(lenient, after);
  if (before instanceof Map && after instanceof Map) {
    const pairs = [...before].filter(([key]) => !after.has(key));
    return encodeValue(lenient, new Map([...pairs, ...[...after].filter(([key, value]) => before.get(key) !== value)]));
  }
  const [old, now] = [before as ReadonlySet<Atom>, after as ReadonlySet<Atom>];
  return encodeValue(
    lenient,
    new Set([...[...old].filter((atom) => !now.has(atom)), ...[...now].filter((atom) => !old.has(atom))]),
  );
}
