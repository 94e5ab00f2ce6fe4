/**
 * Saves memory. `JSON.parse` makes everything anew, and objects repeat much of what others say: pods of one application have the same labels, and
 * conditions of one second are the same. An object also repeats itself: an IP has the uid of its pod three times.
 */
import type { KubeObject } from './resource.ts';

/** Values that are remembered at most. */
const MOST = 1000;

/** Lengths of the texts that are shared. V8's `JSON.parse` shares shorter ones itself, and longer ones seldom repeat. */
const [SHORTEST, LONGEST] = [11, 256];

/** Values by their JSON text, and texts by themselves, as they were seen first. */
const values = new Map<string, unknown>();
const texts = new Map<string, string>();

/** The value that was seen first under this key. */
function first<T>(seen: Map<string, T>, key: string, value: T): T {
  const known = seen.get(key);
  if (known !== undefined) return known;
  if (seen.size >= MOST) seen.clear();
  seen.set(key, value);
  return value;
}

const shared = <T>(value: T): T => first(values, JSON.stringify(value), value) as T;

type Fields = Record<string, unknown>;

/** Conditions by their time, which finds them faster than their JSON text would. */
const conditions = new Map<string, Fields[]>();

/** Conditions of one time that are remembered at most. */
const MOST_AT_ONCE = 12;

function sharedCondition(condition: Fields): Fields {
  const known = first(conditions, String(condition.lastTransitionTime), []);
  const found = known.find((each) => hasAll(each, condition) && hasAll(condition, each));
  if (found) return found;
  shareTexts(condition);
  if (known.length < MOST_AT_ONCE) known.push(condition);
  return condition;
}

function hasAll(a: Fields, b: Fields): boolean {
  for (const key in b) if (a[key] !== b[key]) return false;
  return true;
}

/** Replaces the texts in a value by equal ones that were seen before. */
function shareTexts(value: object, except?: object): void {
  const parts = value as Fields;
  for (const key of Object.keys(parts)) {
    const part = parts[key];
    if (typeof part === 'object' && part !== null && part !== except) shareTexts(part, except);
    else if (typeof part === 'string' && part.length >= SHORTEST && part.length <= LONGEST)
      parts[key] = first(texts, part, part);
  }
}

/** An equal object, which shares parts with others. It writes equal texts into the given object, which must not be frozen. */
export function withSharedParts<T extends KubeObject>(object: T): T {
  const { status } = object as { readonly status?: { readonly conditions?: readonly Fields[] } };
  const own = Array.isArray(status?.conditions) ? status.conditions : undefined;
  shareTexts(object, own);
  const { metadata } = object;
  const { labels, finalizers } = metadata;
  return {
    ...object,
    metadata: {
      ...metadata,
      ...(labels && { labels: shared(labels) }),
      ...(finalizers && { finalizers: shared(finalizers) }),
    },
    ...(own && { status: { ...status, conditions: own.map(sharedCondition) } }),
  };
}
