/** What the keeper writes on the Nodes that hold the databases. Pure. */
import type { KubeObject } from '../../../src/kube/index.ts';
import { databaseLabel } from './plan.ts';

/** They keep Cluster Autoscaler and Karpenter from removing a node. Both take one that runs only DaemonSets for empty. */
const protections = ['cluster-autoscaler.kubernetes.io/scale-down-disabled', 'karpenter.sh/do-not-disrupt'];

/** Lists those that the keeper has set. It never changes or removes one of the administrator's. */
const ownProtections = 'subnetes.io/autoscaler-annotations';

/** All annotations that the keeper writes. */
export const autoscalerAnnotations: readonly string[] = [...protections, ownProtections];

/** A merge patch of a Node's metadata. */
export type NodeMarks = Readonly<Record<'labels' | 'annotations', Readonly<Record<string, string | null>>>>;

/** What must change on a Node; `undefined` if nothing. */
export function marksFor(
  { labels = {}, annotations = {} }: Pick<KubeObject['metadata'], 'labels' | 'annotations'>,
  hasSeat: boolean,
): NodeMarks | undefined {
  const noted = annotations[ownProtections]?.split(',') ?? [];
  const own = protections.filter(
    (key) => annotations[key] === undefined || (annotations[key] === 'true' && noted.includes(key)),
  );
  const value = hasSeat ? 'true' : null;
  const changes = [
    ...own.map((key) => [key, value] as const),
    [ownProtections, hasSeat && own.length > 0 ? own.join(',') : null] as const,
  ].filter(([key, wanted]) => (annotations[key] ?? null) !== wanted);
  const hasLabel = labels[databaseLabel] !== undefined;
  if (hasLabel === hasSeat && changes.length === 0) return undefined;
  return { labels: { [databaseLabel]: value }, annotations: Object.fromEntries(changes) };
}
