/** The workload of a pod, as people know it. */
import type { ObjectMeta } from '../../kube/resource.ts';

/** An object in the pod's namespace. */
export interface Workload {
  readonly kind: string;
  readonly name: string;
}

/** The pod's controller. The ReplicaSet of a Deployment has the Deployment's name and the hash of the pod's template. */
export function workloadOf({
  ownerReferences,
  labels,
}: Pick<ObjectMeta, 'ownerReferences' | 'labels'>): Workload | undefined {
  const owner = ownerReferences?.find(({ controller }) => controller);
  // The owner of a static pod is its Node.
  if (!owner || owner.kind === 'Node') return undefined;
  const { kind, name } = owner;
  const suffix = `-${labels?.['pod-template-hash']}`;
  return kind === 'ReplicaSet' && name.endsWith(suffix)
    ? { kind: 'Deployment', name: name.slice(0, -suffix.length) }
    : { kind, name };
}

/** A pod's workload. Pods without one belong together if their names differ only in a last number, as those of a planned Deployment do. */
export const workloadOrSeries = (pod: {
  readonly meta: { readonly name: string };
  readonly workload?: Workload;
}): Workload => pod.workload ?? { kind: 'Pod', name: pod.meta.name.replace(/-\d+$/, '') };

/** The name of the CronJob that may have made a Job: it adds the time of the run to its own. */
export const cronJobOf = (job: string): string | undefined => /^(.+)-\d+$/.exec(job)?.[1];
