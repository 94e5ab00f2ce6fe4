/** The order of resources in a conflict, the same for every kind: the incumbent, then the older, then the name. */
import type { ResourceFacts } from './facts.ts';

/** Compares two resources: in a conflict, the first in this order wins. */
export function precedes(a: ResourceFacts<unknown>, b: ResourceFacts<unknown>): number {
  return incumbency(a) - incumbency(b) || byAge(a, b);
}

/**
 * 0: accepted in its current generation; 1: accepted in an earlier one; 2: not accepted. Without the middle step an
 * older resource could take something in use by a change of its spec.
 */
export function incumbency({ accepted, acceptedGeneration, meta }: ResourceFacts<unknown>): number {
  if (!accepted) return 2;
  return acceptedGeneration === undefined || acceptedGeneration === meta.generation ? 0 : 1;
}

/** The older first, then the smaller namespace/name. */
export function byAge(a: Pick<ResourceFacts<unknown>, 'meta'>, b: Pick<ResourceFacts<unknown>, 'meta'>): number {
  return (
    compare(a.meta.created, b.meta.created) ||
    compare(a.meta.namespace, b.meta.namespace) ||
    compare(a.meta.name, b.meta.name)
  );
}

/** Order of text by code unit: the same in every locale. */
export function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Each name once, sorted. */
export const distinct = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();
