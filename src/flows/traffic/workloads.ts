/** Which pods belong together, and which of their labels last beyond a restart or a new release. */
import type { FlowEnd } from '../../model/flows/flow.ts';
import { compare } from '../../model/precedence.ts';
import type { Simulation } from '../../preview/simulation.ts';

export type Labels = Readonly<Record<string, string>>;

/** The objects of a cluster. */
export type Known = Pick<Simulation, 'world' | 'objects'>;

/** Labels of one pod, one revision, one run or one node. */
const fleeting = [
  /(?:^|[-/])(?:hash|uid|generation|revision|version|pod-name|pod-index|job-name|job-completion-index|chart)$/,
  /^(?:topology\.kubernetes\.io|subnetes\.io)\//,
  /^kubevirt\.io\/(?:created-by|nodeName|migration\w*)$/,
];

/** The labels by which a policy may select a pod, sorted. */
export const lastingLabels = ({ labels = {}, name }: Pick<FlowEnd, 'labels' | 'name'>, hasController = false): Labels =>
  Object.fromEntries(
    Object.entries(labels)
      .filter(([key, value]) => !fleeting.some((pattern) => pattern.test(key)) && !(hasController && value === name))
      .sort(([a], [b]) => compare(a, b)),
  );

/** What identifies a pod's workload within its namespace. The names of Jobs and of bare pods do not last, so their labels stand for them. */
export function workloadKey(pod: FlowEnd): string {
  const { workload } = pod;
  return workload && workload.kind !== 'Job' ? `${workload.kind}/${workload.name}` : JSON.stringify(lastingLabels(pod));
}

/** A pod of the cluster as the end of a flow; `undefined` for one to which no policy applies. */
export function podEnd({ world }: Known, key: string, address = ''): FlowEnd | undefined {
  const pod = world.get('Pod', key);
  if (!pod || pod.hostNetwork || pod.terminal) return undefined;
  const { namespace, name } = pod.meta;
  const workload = pod.workload ? { workload: pod.workload } : {};
  return { kind: 'Pod', address, namespace, name, labels: pod.labels, node: pod.node, ...workload };
}

/** An end as people call it, the same for all pods of a workload: `shop/web`, `node n1`, `api.example.org`. */
export function partyName({ kind, namespace, name, workload, domainName, address }: FlowEnd): string {
  if (kind === 'Pod') return `${namespace}/${workload?.name ?? name}`;
  if (name === undefined) return domainName ?? address;
  return kind === 'Node' ? `node ${name}` : `Service ${namespace}/${name}`;
}

/** Kubernetes gives this label to the pods of every Job. */
export const jobLabel = 'batch.kubernetes.io/job-name';
