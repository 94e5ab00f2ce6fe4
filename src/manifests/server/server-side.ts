/** What `kubectl apply --server-side` makes of a stored object. Each field has its managers, and goes when the last of them leaves it out. */
import { isDeepStrictEqual } from 'node:util';
import type { Violation } from '../../api/index.ts';
import type { Shape } from '../../generate/shape.ts';
import { interleaved, lastApplied } from './client-side.ts';
import type { ManifestObject } from './kinds.ts';
import { below, type Fields, fieldOf, isFields, memberOf } from './shape.ts';

/** An entry of `metadata.managedFields`. */
export interface Manager {
  readonly name: string;
  readonly applies: boolean;
  /** Each is the steps of `fieldsV1`, with a line break before each. */
  readonly paths: ReadonlySet<string>;
}

interface ManagedFields {
  readonly manager?: string;
  readonly operation?: string;
  readonly subresource?: string;
  readonly fieldsV1?: Fields;
}

/** The managers of an object; `undefined` if it does not tell them, as in a file. */
export const managersOf = ({ metadata }: ManifestObject): readonly Manager[] | undefined =>
  (metadata.managedFields as readonly ManagedFields[] | undefined)?.map((entry) => ({
    name: entry.manager ?? '',
    applies: entry.operation === 'Apply' && entry.subresource === undefined,
    paths: new Set(pathsIn(entry.fieldsV1 ?? {}, '')),
  }));

const pathsIn = (fields: Fields, path: string): readonly string[] =>
  Object.entries(fields).flatMap(([step, inner]) => {
    if (step === '.') return path;
    // Go escapes more characters than JavaScript.
    const own = `${path}\n${/^[kv]:/.test(step) ? step.slice(0, 2) + JSON.stringify(JSON.parse(step.slice(2))) : step}`;
    return Object.keys(inner as Fields).length === 0 ? own : pathsIn(inner as Fields, own);
  });

/** Whether a manager is client-side apply. */
export const isClientSide = ({ applies, paths }: Manager): boolean =>
  !applies && paths.has(`\nf:metadata\nf:annotations\nf:${lastApplied}`);

/** The step to an entry of a list. The only key with a default is the protocol of a port. */
function stepTo(entry: unknown, keys: readonly string[]): string {
  if (keys.length === 0 || !isFields(entry)) return `v:${JSON.stringify(entry)}`;
  const members = keys
    .toSorted()
    .map((key) => [key, entry[key] === undefined && key === 'protocol' ? 'TCP' : entry[key]]);
  return `k:${JSON.stringify(Object.fromEntries(members))}`;
}

type Part = readonly [step: string, value: unknown, shape: Shape | undefined];

/** The parts of a value that have managers of their own; `undefined` if it is managed whole. */
function partsOf(value: unknown, shape: Shape | undefined): readonly Part[] | undefined {
  const keys = shape?.keys;
  if (Array.isArray(value)) return keys && value.map((entry) => [stepTo(entry, keys), entry, shape?.items]);
  if (!isFields(value) || shape?.atomic) return undefined;
  return Object.entries(value).map(([name, member]) => [`f:${name}`, member, fieldOf(shape, name)]);
}

/** Everything in a value by its path: what a manager owns who writes it, and what is managed whole. */
function walk(value: unknown, shape: Shape | undefined) {
  const owned = new Set<string>();
  const whole = new Map<string, unknown>();
  const all = new Set<string>();
  const visit = (part: unknown, form: Shape | undefined, path: string): void => {
    all.add(path);
    const parts = partsOf(part, form);
    const isEmpty = part === null && !form?.atomic && (form?.type === 'object' || form?.keys !== undefined);
    if (!parts && !isEmpty) whole.set(path, part);
    if (!parts || (parts.length === 0 && isFields(part))) owned.add(path);
    for (const [step, member, inner] of parts ?? []) {
      const own = `${path}\n${step}`;
      if (Array.isArray(part)) owned.add(own);
      visit(member, inner, own);
    }
  };
  visit(value, shape, '');
  return { owned, whole, all };
}

/** The manager that an object has after one request with a manifest. */
export const managerOf = (name: string, manifest: Fields, shape: Shape, applies = true): Manager => ({
  name,
  applies,
  paths: walk(manifest, shape).owned,
});

/** Who applies, and whether the fields of others become theirs. */
export interface Applier {
  readonly name: string;
  readonly force: boolean;
}

/** The first entry of a list that has no key, or that of an earlier one. */
function withoutKey(value: unknown, shape: Shape | undefined, path: string): Violation | undefined {
  const keys = shape?.keys;
  if (Array.isArray(value) && keys) {
    const steps = value.map((entry) => (entry === null ? undefined : stepTo(entry, keys)));
    const index = steps.findIndex((step, place) => step === undefined || steps.indexOf(step) < place);
    if (index >= 0) return { path: `${path}[${index}]`, message: 'is empty or there twice: remove it' };
  }
  for (const [name, member] of typeof value === 'object' ? Object.entries(value ?? {}) : []) {
    const found = Array.isArray(value)
      ? withoutKey(member, shape?.items, `${path}[${name}]`)
      : withoutKey(member, fieldOf(shape, name), below(path, name));
    if (found) return found;
  }
  return undefined;
}

/** The first empty field of a custom resource that gets no default. Only server-side apply refuses it. */
export function emptyField(value: unknown, stored: unknown, path: string): Violation | undefined {
  if (value === null && stored === undefined)
    return {
      path,
      message:
        'is or becomes empty, which server-side apply of Kubernetes 1.36 refuses: remove it, or apply client-side',
    };
  for (const [name, member] of typeof value === 'object' ? Object.entries(value ?? {}) : []) {
    const place = Array.isArray(value) ? `${path}[${name}]` : below(path, name);
    const found = emptyField(member, (stored as Fields | undefined)?.[name], place);
    if (found) return found;
  }
  return undefined;
}

/**
 * The object after each request. kubectl needs a second one to take over the fields of client-side apply.
 * @param last the manifest of that apply
 */
export function serverSide(
  current: Fields,
  manifest: Fields,
  shape: Shape,
  { name, force }: Applier,
  managers: readonly Manager[],
  last: Fields | undefined,
): readonly Fields[] | Violation {
  const wanted = walk(manifest, shape);
  const present = walk(current, shape);
  const malformed = withoutKey(manifest, shape, '');
  if (malformed) return malformed;
  const isOwn = (manager: Manager): boolean => manager.applies && manager.name === name;
  const earlier = walk(name === 'kubectl' ? (last ?? {}) : {}, shape).whole;
  for (const path of force ? [] : wanted.all) {
    const other = managers.find((manager) => !isOwn(manager) && manager.paths.has(path));
    const values = wanted.whole.has(path) ? [wanted.whole.get(path), earlier.get(path)] : [undefined];
    if (!other || (present.all.has(path) && values.some((each) => isDeepStrictEqual(each, present.whole.get(path)))))
      continue;
    return { path: fieldName(path), message: `belongs to ${other.name}: leave it out, or add --force-conflicts` };
  }
  const after = (object: Fields, isReplaced: (manager: Manager) => boolean): Fields => {
    const pathsOf = (all: readonly Manager[]) => all.flatMap(({ paths }) => [...paths]);
    const given = withParents(pathsOf(managers.filter(isReplaced)));
    const held = withParents([...wanted.owned, ...pathsOf(managers.filter((each) => !isReplaced(each)))]);
    return (pruned(merged(object, manifest, shape), shape, '', (path) => given.has(path) && !held.has(path)) ??
      {}) as Fields;
  };
  const first = after(current, isOwn);
  return managers.some(isClientSide) ? [first, after(first, (each) => isOwn(each) || isClientSide(each))] : [first];
}

/** A field counts as managed while something below it is. An entry of a list does not. */
function withParents(paths: readonly string[]): ReadonlySet<string> {
  const all = new Set(paths);
  for (const path of paths)
    for (const { 0: step, index } of path.matchAll(/\nf:[^\n]*/g)) all.add(path.slice(0, index + step.length));
  return all;
}

function merged(current: unknown, wanted: unknown, shape: Shape | undefined): unknown {
  const present = partsOf(current, shape);
  if (!present) return wanted;
  if (wanted === null) return present.length === 0 ? null : current;
  if (isFields(current) && isFields(wanted)) {
    const written = Object.entries(wanted).map(([name, member]) => {
      return [name, merged(memberOf(current, name), member, fieldOf(shape, name))];
    });
    return Object.fromEntries([...Object.entries(current), ...written]);
  }
  if (!Array.isArray(current) || !Array.isArray(wanted)) return wanted;
  const keyOf = (entry: unknown): string => stepTo(entry, shape!.keys!);
  const entries = new Map(present.map(([step, entry]) => [step, entry]));
  const written = wanted.map((entry) => merged(entries.get(keyOf(entry)), entry, shape!.items));
  const keys = new Set(wanted.map(keyOf));
  return interleaved(current, written, keyOf, (entry) => !keys.has(keyOf(entry)), true);
}

/** A value without the parts that go. What loses all its parts becomes null. */
function pruned(value: unknown, shape: Shape | undefined, path: string, goes: (path: string) => boolean): unknown {
  const parts = partsOf(value, shape);
  if (!parts || parts.length === 0) return value;
  const kept = parts.flatMap(([step, member, form]) => {
    const own = `${path}\n${step}`;
    // The server finds what goes among the fields of the merged object, and an empty list with keys is none.
    const isUnseen = Array.isArray(member) && partsOf(member, form)?.length === 0;
    return goes(own) && !isUnseen ? [] : [[step.slice(2), pruned(member, form, own, goes)] as const];
  });
  if (kept.length === 0) return null;
  return Array.isArray(value) ? kept.map(([, member]) => member) : Object.fromEntries(kept);
}

/** `spec.ports[{"port":80,"protocol":"TCP"}].name`. */
const fieldName = (path: string): string =>
  path
    .replace(/\n[kv]:(.*)/g, '[$1]')
    .replaceAll('\nf:', '.')
    .slice(1);
