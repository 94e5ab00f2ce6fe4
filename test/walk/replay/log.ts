// Reads the transactions in the file of a standalone OVSDB database. ovsdb(5) describes the format.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { brotliDecompressSync } from 'node:zlib';
import { elements, type Row } from '../../support/recomputation/dumps.ts';

/** The logs that the tests replay. record.ts writes them. */
export const recordedLogs = {
  nb: fileURLToPath(new URL('logs/nb.db.br', import.meta.url)),
  sb: fileURLToPath(new URL('logs/sb.db.br', import.meta.url)),
} as const;

/** What a transaction did to one row. Columns with their default value are absent. */
export interface Change {
  readonly table: string;
  readonly id: string;
  /** Absent for an insertion. */
  readonly before: Row | undefined;
  /** The new values of the columns that changed. Absent for a deletion. */
  readonly written: Row | undefined;
}

export interface Transaction {
  /** Its position in the file, from 1. */
  readonly number: number;
  /** OVN's daemons put their name here. */
  readonly comment: string;
  readonly changes: readonly Change[];
}

interface ColumnType {
  readonly max?: number | 'unlimited';
  readonly value?: unknown;
}

interface Schema {
  readonly tables: Record<string, { readonly columns: Record<string, { readonly type: ColumnType }> }>;
}

type LogRecord = Record<string, Record<string, Row | null>> & { readonly _comment?: string };

/** The lines of JSON: the schema, and then one for each transaction. A copy of a file in use can end in an incomplete line. */
export function recordsIn(file: string): readonly string[] {
  const bytes = readFileSync(file);
  const lines = (file.endsWith('.br') ? brotliDecompressSync(bytes) : bytes).toString().split('\n');
  if (lines[0]!.startsWith('OVSDB CLUSTER')) throw new Error(`${file} is a clustered database, not a standalone one`);
  return lines.slice(0, -1).filter((line) => line.startsWith('{'));
}

/** For a set or a map, the log has only the elements that were added or removed. */
function withDifference({ max = 1, value: isMap }: ColumnType, old: unknown, difference: unknown): unknown {
  if (max === 1 || old === undefined) return difference;
  const partsOf = (datum: unknown): readonly unknown[] => (isMap ? (datum as [string, unknown[]])[1] : elements(datum));
  const keyOf = (part: unknown): string => JSON.stringify(isMap ? (part as unknown[])[0] : part);
  const parts = new Map(partsOf(old).map((part) => [keyOf(part), part]));
  for (const part of partsOf(difference))
    if (JSON.stringify(parts.get(keyOf(part))) === JSON.stringify(part)) parts.delete(keyOf(part));
    else parts.set(keyOf(part), part);
  return [isMap ? 'map' : 'set', [...parts.values()]];
}

export function transactionsIn(file: string): readonly Transaction[] {
  const [schema, ...records] = recordsIn(file);
  const { tables }: Schema = JSON.parse(schema!);
  const rows = new Map<string, Row>();
  const changeOf = (table: string, id: string, logged: Row | null): Change => {
    const key = `${table} ${id}`;
    const before = rows.get(key);
    if (logged === null) {
      rows.delete(key);
      return { table, id, before, written: undefined };
    }
    const written = Object.fromEntries(
      Object.entries(logged).map(([column, value]) => [
        column,
        withDifference(tables[table]!.columns[column]!.type, before?.[column], value),
      ]),
    );
    rows.set(key, { ...before, ...written });
    return { table, id, before, written };
  };
  return records.map((line, index) => {
    const record: LogRecord = JSON.parse(line);
    const changes = Object.entries(record)
      .filter(([table]) => !table.startsWith('_'))
      .flatMap(([table, logged]) => Object.entries(logged).map(([id, row]) => changeOf(table, id, row)));
    return { number: index + 1, comment: record._comment ?? '', changes };
  });
}

/** The row as the change leaves it, or as it was before its deletion. */
export const rowOf = ({ before, written }: Change): Row => ({ ...before, ...written });

export const isUpdate = ({ before, written }: Change): boolean => before !== undefined && written !== undefined;

/** A column that is a map of strings. */
export const mapIn = (value: unknown): ReadonlyMap<string, string> =>
  new Map(value === undefined ? [] : (value as [string, [string, string][]])[1]);
