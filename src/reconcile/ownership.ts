/**
 * Which columns of a database are ours, shared, or other clients' (law 7).
 * A column that no rule names belongs to other clients: it is never compared and never written.
 */
import type { Row, Uuid, Value } from '../ovsdb/index.ts';

/** The rules of one table. */
export interface TableRules {
  /** Columns whose whole value is ours, in rows that we inserted. */
  readonly ours: readonly string[];
  /** Those of our columns in which `false` is not the same as no value. */
  readonly optionalBooleans?: readonly string[];
  /** Further columns of a new row, which belong to other clients from then on. */
  readonly atInsertion?: (columns: Readonly<Record<string, Value>>) => Readonly<Record<string, Value>> | undefined;
  /** Owners that insert such a row go first, because it may take over from a row that another owner deletes. */
  readonly insertedFirst?: true;
  /** Set columns of references and the table they refer to. Elements that refer to rows with our stamp are ours, also in rows of other clients. */
  readonly references?: Readonly<Record<string, string>>;
  /** Set columns of our rows that refer weakly to a table, are filled by contributions and are wholly ours: foreign elements are removed. */
  readonly collected?: Readonly<Record<string, string>>;
  /** Contributions refer weakly to rows of this table, so the server drops these references when it deletes a row. */
  readonly weaklyReferenced?: true;
  /** Map columns of rows that are not ours, and the closed list of keys in them that are. */
  readonly shared?: Readonly<Record<string, readonly string[]>>;
  /** Map columns of our rows of which only these keys, and those of the stamp, are ours: the others belong to the database's consumer. */
  readonly ourKeys?: Readonly<Record<string, readonly string[]>>;
  /** Map columns of our rows that are filled by contributions and are wholly ours: foreign entries are removed. */
  readonly gathered?: readonly string[];
  /** For rows that exist only as children of others: the table and column that holds them. */
  readonly parent?: Parent;
  /** Further tables whose rows can hold them instead; a row says which one (`Row.parentTable`). */
  readonly otherParents?: readonly Parent[];
  /** For children that refer strongly to rows of other tables: an operation deletes them, because the server counts references before it collects children without a parent. */
  readonly deletedExplicitly?: true;
  /** For rows without a parent rule that the server collects when nothing refers to them: never deleted by an operation. */
  readonly garbageCollected?: true;
  /** Columns of other owners' rows that refer strongly to rows of this table. Such a row is deleted after the last of them, because their owners may be held. */
  readonly keptBy?: readonly Parent[];
  /** For tables without `external_ids`: the stamp is the row's name, see {@link stampName}; one row per owner. */
  readonly stampedByName?: true;
  /** For tables without `external_ids` and without names: a row is ours if one that it refers to is. */
  readonly ownedThrough?: Parent;
}

/** Where children of a table are held. */
export interface Parent {
  readonly table: string;
  readonly column: string;
}

/** The rules of one database. */
export interface Ownership {
  /** Name of the database, as in its schema. */
  readonly database: string;
  readonly tables: Readonly<Record<string, TableRules>>;
  /** Rows that a text refers to by name, such as the groups in a match: they are inserted before it, and deleted after it. */
  namesIn?(text: string): readonly string[];
}

/** Keys of the stamp in `external_ids`. Part of the on-disk format. */
export const stampKeys = {
  installation: 'subnetes-installation',
  owner: 'subnetes-owner',
  parent: 'subnetes-parent',
  contributions: 'subnetes-contributions',
} as const;

/** The map columns of a table's rows that are ours in part, and their keys that are ours. */
export function ownKeys(rules: TableRules): readonly (readonly [column: string, keys: readonly string[]])[] {
  return Object.entries(rules.ourKeys ?? {}).map(([column, keys]) => [column, [...keys, ...Object.values(stampKeys)]]);
}

/** Where a row's parent is: the table's first choice, or the one that the row names. */
export function parentOf(rules: TableRules, table: string | undefined): Parent | undefined {
  if (table === undefined) return rules.parent;
  return [rules.parent, ...(rules.otherParents ?? [])].find((each) => each?.table === table);
}

/** The name of a row in a table without `external_ids`, from which its owner can be read. Part of the on-disk format. */
export const stampName = (installation: string, owner: string): string => `${installation}/${owner}`;

/** The owner that a row of such a table names after it gave its own name to a new row: no object, so the row is deleted when nothing refers to it. */
export const replacedOwner = (uuid: Uuid): string => `Replaced/${uuid}`;

/** The index of the replica by which rows of an owner are found, and the value to look for. */
export function stampIndex(
  rules: TableRules,
  installation: string,
  owner: string,
): readonly [index: string, value: string] {
  if (rules.stampedByName) return ['name', stampName(installation, owner)];
  return [`external_ids:${stampKeys.owner}`, owner];
}

/** The owner of a row, and its parent. */
export interface Stamp {
  readonly owner: string;
  readonly parent: string | undefined;
  /** Absent: the usual one. */
  readonly parentTable: string | undefined;
}

/** Reads the stamp of a row of a table with these rules, if this installation inserted it. */
export function stampOf(rules: TableRules | undefined, row: Row | undefined, installation: string): Stamp | undefined {
  if (!rules?.stampedByName) return readStamp(row?.external_ids, installation);
  const name = String(row?.name ?? '');
  const prefix = stampName(installation, '');
  if (!name.startsWith(prefix)) return undefined;
  return { owner: name.slice(prefix.length), parent: undefined, parentTable: undefined };
}

/** The stamp in `external_ids` as text: the parent's UUID, with its table before it if that is not the first choice. */
export const parentText = (uuid: string, table: string | undefined): string =>
  table === undefined ? uuid : `${table} ${uuid}`;

/** Reads the stamp of a row: its owner and parent if this installation inserted it, else `undefined`. */
export function readStamp(externalIds: Value, installation: string): Stamp | undefined {
  if (!(externalIds instanceof Map) || externalIds.get(stampKeys.installation) !== installation) return undefined;
  const owner = externalIds.get(stampKeys.owner);
  if (typeof owner !== 'string') return undefined;
  const text = externalIds.get(stampKeys.parent);
  const [parent, parentTable] = typeof text === 'string' ? text.split(' ').reverse() : [];
  return { owner, parent, parentTable };
}
