/** Selectors for workloads: by labels that last, and for no other pod that is known. */
import type { LabelSelector } from '../../api/index.ts';
import type { FlowEnd } from '../../model/flows/flow.ts';
import { labelOf, selects } from '../../model/kubernetes/selector.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import { jobLabel, type Labels, lastingLabels, partyName, workloadKey } from './workloads.ts';

/** Labels that say what a pod is. A selector has all of them, so it stays right beside pods that come later. */
const identities = [
  'app.kubernetes.io/name',
  'app.kubernetes.io/instance',
  'app.kubernetes.io/component',
  'app',
  'k8s-app',
  'component',
];

/** How policies select one workload. */
export interface Selected {
  /** For the name of its policy. */
  readonly name: string;
  readonly selector: LabelSelector;
  /** Other workloads that it selects, too: no label tells them apart. */
  readonly twins: readonly string[];
}

/** The pods that are known, by namespace and workload. */
export class Selectors {
  readonly #namespaces = new Map<string, Map<string, Map<string, FlowEnd>>>();
  /** The workload under which each pod was added first. */
  readonly #keys = new Map<string, string>();
  readonly #selected = new Map<string, Selected | undefined>();

  /** Add all pods before the first question. */
  add(pod: FlowEnd): void {
    const { namespace = '' } = pod;
    const workloads = getOrCreate(this.#namespaces, namespace, () => new Map<string, Map<string, FlowEnd>>());
    const pods = getOrCreate(workloads, this.keyOf(pod), () => new Map<string, FlowEnd>());
    pods.set(JSON.stringify(pod.labels), pod);
  }

  /** What identifies a pod's workload within its namespace. */
  keyOf(pod: FlowEnd): string {
    return getOrCreate(this.#keys, `${pod.namespace}/${pod.name}`, () => workloadKey(pod));
  }

  /** `undefined`: the pods of that workload share no label that lasts. */
  of(pod: FlowEnd): Selected | undefined {
    const id = `${pod.namespace}/${this.keyOf(pod)}`;
    if (!this.#selected.has(id)) this.#selected.set(id, this.#choose(pod));
    return this.#selected.get(id);
  }

  #choose(pod: FlowEnd): Selected | undefined {
    const workloads = this.#namespaces.get(pod.namespace ?? '')!;
    const key = this.keyOf(pod);
    const own = [...workloads.get(key)!.values()];
    const lasting = (each: FlowEnd): Labels => lastingLabels(each, each.workload !== undefined);
    const shared = Object.entries(lasting(pod)).filter(([label, value]) =>
      own.every((each) => labelOf(lasting(each), label) === value),
    );
    // Many CronJobs give their pods no label. That they are pods of a Job is then all that lasts.
    const isAnyJob = shared.length === 0 && pod.workload?.kind === 'CronJob';
    if (shared.length === 0 && !isAnyJob) return undefined;
    const telling = shared.filter(([label]) => identities.includes(label));
    const chosen = new Map(telling.length > 0 ? telling : shared);
    const absent = new Set<string>();
    const selector = (): LabelSelector => {
      const matchExpressions = [...absent].sort().map((label) => ({ key: label, operator: 'DoesNotExist' as const }));
      if (isAnyJob) return { matchExpressions: [{ key: jobLabel, operator: 'Exists' }, ...matchExpressions] };
      const matchLabels = Object.fromEntries(shared.filter(([label]) => chosen.has(label)));
      return absent.size > 0 ? { matchLabels, matchExpressions } : { matchLabels };
    };
    const twins = new Set<string>();
    for (const other of [...workloads].flatMap(([each, pods]) => (each === key ? [] : [...pods.values()]))) {
      const { labels = {} } = other;
      if (!selects(selector(), labels)) continue;
      const differing = shared.find(([label, value]) => labelOf(labels, label) !== value);
      const extra = Object.keys(lasting(other)).find((label) =>
        own.every((each) => labelOf(each.labels ?? {}, label) === undefined),
      );
      if (differing) chosen.set(...differing);
      else if (extra !== undefined) absent.add(extra);
      else twins.add(partyName(other));
    }
    const name = key.startsWith('{') ? [...new Set(chosen.values())].join('-') : key.slice(key.indexOf('/') + 1);
    return { name, selector: selector(), twins: [...twins].sort() };
  }
}
