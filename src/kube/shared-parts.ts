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

/** Replaces the texts in a value by equal ones that were seen before. */
function shareTexts(value: object): void {
  const parts = value as Record<string, unknown>;
  for (const key of Object.keys(parts)) {
    const part = parts[key];
    if (typeof part === 'object' && part !== null) shareTexts(part);
    else if (typeof part === 'string' && part.length >= SHORTEST && part.length <= LONGEST)
      parts[key] = first(texts, part, part);
  }
}

/** An equal object, which shares parts with others. It writes equal texts into the given object, which must not be frozen. */
export function withSharedParts<T extends KubeObject>(object: T): T {
  shareTexts(object);
  const { metadata } = object;
  const { labels, finalizers } = metadata;
  const { status } = object as { readonly status?: { readonly conditions?: readonly object[] } };
  return {
    ...object,
    metadata: {
      ...metadata,
      ...(labels && { labels: shared(labels) }),
      ...(finalizers && { finalizers: shared(finalizers) }),
    },
    ...(Array.isArray(status?.conditions) && { status: { ...status, conditions: status.conditions.map(shared) } }),
  };
}
