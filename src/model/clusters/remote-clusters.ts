/** The facts of other clusters. */
import { type ClusterOffer, findCondition, type RemoteCluster, type RemoteClusterSpec } from '../../api/index.ts';
import { hasTrait, reasonEntry } from '../../api/reason-lookup.ts';
import { type ResourceFacts, resourceFacts } from '../resource-facts.ts';
import type { Finding } from '../verdict.ts';

/** A RemoteCluster, with what its status remembers. */
export interface RemoteClusterFacts extends ResourceFacts<RemoteClusterSpec> {
  /** The border nodes, which keep their place. */
  readonly nodes: readonly string[];
  /** The last valid offer of the other cluster. It stays in force while that cluster cannot be read. */
  readonly heard: ClusterOffer | undefined;
  /** Why it could not be read when that was tried last: counts until this process has tried. */
  readonly lastFailure: Finding | undefined;
}

/** What the leading controller last got from the API server of a RemoteCluster, by its name; absent until it has tried. */
export type HearingFacts =
  /** Without an offer, the other cluster has no RemoteCluster for this one. */
  { readonly offer: ClusterOffer | undefined; readonly failure?: never } | { readonly failure: Finding };

/** Facts of a RemoteCluster. */
export function remoteClusterFacts(cluster: RemoteCluster): RemoteClusterFacts {
  const { nodes = [], heard, conditions } = cluster.status ?? {};
  const ready = findCondition(conditions, 'Ready');
  const reason = ready && hasTrait(ready.reason, 'offerUnheard') ? reasonEntry(ready.reason)?.reason : undefined;
  const lastFailure = reason && { reason, message: ready?.message ?? '' };
  return { ...resourceFacts(cluster, cluster.spec), nodes, heard, lastFailure };
}
