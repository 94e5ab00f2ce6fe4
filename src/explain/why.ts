/** Why an object is not Ready: the chain of objects that it depends on, down to the first cause. */

import { faultBehindDeletion, readyFault, splitId } from './causes.ts';
import type { Cluster, Fault, KnownCluster } from './feature-view.ts';
import { type FeatureFacts, featureViews } from './features/index.ts';

/** One object of the chain. */
export interface Cause extends Fault {
  readonly object: string;
}

/** The answer for one object. */
export interface Explanation extends FeatureFacts {
  /** From the object that was asked for to the first cause; empty when everything is Ready. */
  readonly causes: readonly Cause[];
  /** What else is worth knowing about the object. */
  readonly note?: string;
}

/**
 * Explains an object, such as `Pod/shop/web-0` or `Subnet/web`; `undefined` when there is none of that name.
 * @param hidden kinds of which the cluster may have more objects than are given
 */
export function why(
  { world, objects }: Cluster,
  id: string,
  hidden: ReadonlySet<string> = new Set(),
): Explanation | undefined {
  if (!objects.has(id)) return undefined;
  const cluster: KnownCluster = { world, objects, hidden };
  const causes: Cause[] = [];
  const seen = new Set<string>();
  const follow = (object: string): void => {
    if (seen.has(object)) return;
    seen.add(object);
    const said = faultOf(cluster, object);
    // What is being deleted works until nothing uses it, unless it has another fault.
    const fault = said?.reason === 'InUse' && object !== id ? faultBehindDeletion(cluster, object) : said;
    if (fault) causes.push({ object, reason: fault.reason, message: fault.message });
    const [kind, key] = splitId(object);
    for (const view of featureViews) for (const next of view.dependencies?.[kind]?.(world, key) ?? []) follow(next);
  };
  follow(id);
  return Object.assign({ causes }, ...featureViews.map((view) => view.why?.read(cluster, id)));
}

function faultOf(cluster: KnownCluster, id: string): Fault | undefined {
  const [kind, key] = splitId(id);
  const checks = featureViews.flatMap((view) => view.faults?.[kind] ?? []);
  if (checks.length === 0) return readyFault(cluster, id);
  return checks.map((check) => check(cluster, key)).find((fault) => fault !== undefined);
}
