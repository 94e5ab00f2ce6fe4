/** The form of a value, as a part of JSON Schema says it, and what is wrong with a value of another form. */
import type { Violation } from '../../api/index.ts';
import { mostWrong, nearest } from '../../api/nearest.ts';

export type JsonType = 'object' | 'array' | 'string' | 'integer' | 'number' | 'boolean';

/** The form of a value. Without `type` anything fits. An object with `properties` has no other fields. */
export interface Shape {
  /** The name of the type in Kubernetes' API. */
  readonly title?: string;
  readonly type?: JsonType | readonly JsonType[];
  readonly format?: string;
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly maxLength?: number;
  readonly items?: Shape;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Shape;
  /** Exactly one of the properties must be there. */
  readonly choice?: true;
  /** What to write instead of a value of another type. */
  readonly example?: string;
  /** What to write instead of fields or values that people take from elsewhere. */
  readonly instead?: Readonly<Record<string, string>>;
  /** What identifies an entry of a list in server-side apply; no keys: the entry itself. Absent: the list is replaced whole. */
  readonly keys?: readonly string[];
  /** The same in client-side apply; empty: the entry itself. */
  readonly mergeKey?: string;
  /** Server-side apply replaces the object whole. */
  readonly atomic?: true;
  /** Client-side apply removes the fields of the object that the manifest does not have. */
  readonly retainKeys?: true;
  /** Where the API server can't tell an absent field from 0, "", false or {}: whether it then omits the field or fills it in. */
  readonly zero?: 'omitted' | 'filled';
}

/** What is wrong with a field. */
export interface Misfit extends Violation {
  /** `type`: nothing can read the value. `unknown`: no field of a similar name exists, so a later release may have this one. */
  readonly cause?: 'type' | 'unknown' | 'missing';
}

export type Fields = Readonly<Record<string, unknown>>;

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A member whose name a user chose, such as `constructor`. */
export const memberOf = <T>(all: Readonly<Record<string, T>> | undefined, name: string): T | undefined =>
  all !== undefined && Object.hasOwn(all, name) ? all[name] : undefined;

/** The shape of a field of an object. */
export const fieldOf = (shape: Shape | undefined, name: string): Shape | undefined =>
  memberOf(shape?.properties, name) ?? shape?.additionalProperties;

export const below = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);

/** `a, b or c`. */
export const either = (words: readonly unknown[]): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;

/** Finds where a value has not the shape. */
export function misfits(shape: Shape, value: unknown, path = ''): readonly Misfit[] {
  const types = [shape.type ?? []].flat();
  if (types.length > 0 && !types.some((type) => hasType(value, type)))
    return [{ path, message: `has the wrong type: write ${cureOfType(shape, types, value)}`, cause: 'type' }];
  if (isFields(value)) return objectMisfits(shape, value, path);
  const message = Array.isArray(value) ? listMistake(shape, value) : scalarMistake(shape, value);
  const { items } = shape;
  return [
    ...(message === undefined ? [] : [{ path, message }]),
    ...(items && Array.isArray(value) ? value.flatMap((item, index) => misfits(items, item, `${path}[${index}]`)) : []),
  ];
}

function hasType(value: unknown, type: JsonType): boolean {
  if (type === 'object') return isFields(value);
  if (type === 'array') return Array.isArray(value);
  return type === 'integer' ? Number.isInteger(value) : typeof value === type;
}

const nouns: Readonly<Record<JsonType, string>> = {
  object: 'an object, with its fields on lines of their own',
  array: 'a list, with a dash before each entry',
  string: 'text, in quotes if it looks like a number or like yes and no',
  integer: 'a whole number without quotes',
  number: 'a number without quotes',
  boolean: 'true or false, without quotes',
};

const cureOfType = ({ example }: Shape, types: readonly JsonType[], value: unknown): string =>
  example ?? `${nouns[types[0]!]}${value === null ? ', or remove the empty entry' : ''}`;

function scalarMistake(shape: Shape, value: unknown): string | undefined {
  if (shape.enum && !shape.enum.includes(value)) return choiceMistake(String(value), shape.enum, shape.instead);
  if (typeof value === 'string' && [...value].length > (shape.maxLength ?? Infinity))
    return `is too long: write at most ${shape.maxLength} characters`;
  if (typeof value !== 'number') return undefined;
  const most = shape.format === 'int32' ? 2 ** 31 : shape.format === 'int64' ? 2 ** 63 : Infinity;
  const { minimum = -most, maximum = most - 1 } = shape;
  if (value < minimum) return `is too small: write at least ${minimum}`;
  return value > maximum ? `is too large: write at most ${maximum}` : undefined;
}

/** What to say of a word that is none of the allowed ones. */
export function choiceMistake(word: string, allowed: readonly unknown[], instead?: Shape['instead']): string {
  const meant = memberOf(instead, word) ?? nearest(word, allowed.map(String), mostWrong(word));
  return `is none of the allowed values: write ${meant ?? either(allowed)}`;
}

function listMistake({ minItems = 0, maxItems = Infinity }: Shape, list: readonly unknown[]): string | undefined {
  if (list.length < minItems) return `has too few entries: write at least ${minItems}`;
  return list.length > maxItems ? `has too many entries: write at most ${maxItems}` : undefined;
}

function objectMisfits(shape: Shape, value: Fields, path: string): readonly Misfit[] {
  const found = Object.entries(value).flatMap(([name, member]): readonly Misfit[] => {
    const field = fieldOf(shape, name);
    if (field) return misfits(field, member, below(path, name));
    return shape.properties ? [{ path: below(path, name), ...unknownField(shape, name, member) }] : [];
  });
  const names = Object.keys(shape.properties ?? {});
  // A misspelt field is not missing as well.
  if (shape.properties && Object.keys(value).some((name) => !names.includes(name))) return found;
  const missing = (shape.required ?? []).filter((name) => !Object.hasOwn(value, name));
  const count = Object.keys(value).length;
  const cure = count === 0 ? `is empty: write ${either(names)}` : `takes only one of ${either(names)}: split it`;
  return [
    ...found,
    ...missing.map((name) => ({ path: below(path, name), message: 'is missing: add it', cause: 'missing' as const })),
    ...(shape.choice && count !== 1 ? [{ path, message: cure }] : []),
  ];
}

/** More names than these would not help. */
const mostListed = 12;

function unknownField({ properties = {}, instead }: Shape, name: string, value: unknown): Omit<Misfit, 'path'> {
  const names = Object.keys(properties);
  const meant = memberOf(instead, name) ?? nearest(name, names, mostWrong(name));
  if (meant !== undefined) return { message: `is not a field here: write ${meant}` };
  if (names.includes('matchLabels') && typeof value !== 'object')
    return { message: `is a label, which belongs below matchLabels: write matchLabels: {${name}: …}` };
  const parents = names.filter((each) => {
    const child = properties[each]!;
    return memberOf((child.items ?? child).properties, name) !== undefined;
  });
  if (parents.length > 0) return { message: `is not a field here: move it below ${either(parents)}` };
  const cure = names.length > mostListed ? 'correct its name or its indentation' : `write ${either(names)}`;
  return { message: `is not a field here: ${cure}, or remove it`, cause: 'unknown' };
}
