// What KubeVirt would do for the virtual machines of a walk: it starts their pods, and migrates a machine whose `nodeName` changes.
// No guest runs. The pod's own kernel answers for the machine, as with the binding masquerade.
import { randomUUID } from 'node:crypto';
import type { ManifestObject } from '../../../src/manifests/documents.ts';
import type { Cluster } from '../../support/bed/cluster.ts';
import type { KubeObject } from '../../support/bed/kube-api.ts';
import { launcherPod, reportArrival, reportCompletion } from '../../support/bed/launcher-pods.ts';
import type { Nodes } from './nodes.ts';
import { idOfObject, type Objects, pathOf } from './objects.ts';
import { isMigrationTarget, machineOf } from './pods.ts';

interface Machine {
  readonly object: ManifestObject;
  /** The uid of its VirtualMachineInstance, with which the names of its pods begin too. */
  readonly instance: string;
}

const nodeOf = ({ spec }: KubeObject | ManifestObject): string => String(spec?.nodeName);
const idOfMachine = (pod: KubeObject): string => `VirtualMachine ${pod.metadata.namespace}/${machineOf(pod)}`;
const prefixOf = ({ object, instance }: Machine): string => `${object.metadata.name}-${instance.slice(0, 4)}`;

export class Machines {
  /** The number of completed migrations. */
  migrations = 0;
  readonly #cluster: Cluster;
  readonly #objects: Objects;
  readonly #nodes: Nodes;
  readonly #machines = new Map<string, Machine>();
  #launched = 0;

  constructor(cluster: Cluster, objects: Objects, nodes: Nodes) {
    this.#cluster = cluster;
    this.#objects = objects;
    this.#nodes = nodes;
  }

  put(object: ManifestObject): void {
    const id = idOfObject(object);
    this.#machines.set(id, { object, instance: this.#machines.get(id)?.instance ?? randomUUID() });
  }

  delete(id: string): void {
    this.#machines.delete(id);
  }

  /** Takes the next step for each machine. */
  async reconcile(): Promise<void> {
    if (this.#actions(this.#objects.all('Pod')).length === 0) return;
    // The watch may lag behind the last call's writes.
    const { items } = await this.#cluster.bed.kube.api.call<{ readonly items: readonly KubeObject[] }>(
      'GET',
      '/api/v1/pods',
    );
    for (const act of this.#actions(items.map((pod) => ({ ...pod, kind: 'Pod' })))) await act();
  }

  #actions(pods: readonly KubeObject[]): readonly (() => Promise<unknown>)[] {
    const launchers = pods.filter(machineOf);
    return [...new Set([...this.#machines.keys(), ...launchers.map(idOfMachine)])].flatMap((id) => {
      const own = launchers.filter((pod) => idOfMachine(pod) === id);
      return this.#nextAction(this.#machines.get(id), own) ?? [];
    });
  }

  #nextAction(machine: Machine | undefined, pods: readonly KubeObject[]): (() => Promise<unknown>) | undefined {
    const remove = (pod: KubeObject) => () => this.#objects.delete(idOfObject(pod));
    const live = pods.filter(({ metadata }) => !metadata.deletionTimestamp);
    const stray = live.find(({ metadata }) => !machine || !metadata.name.startsWith(prefixOf(machine)));
    if (stray || !machine) return stray && remove(stray);
    if (live.length < pods.length) return undefined;

    const node = nodeOf(this.#nodes.scheduled(machine.object));
    const [source, target] = [live.find((pod) => !isMigrationTarget(pod)), live.find(isMigrationTarget)];
    const isCutOff = source === undefined || this.#nodes.stateOf(nodeOf(source)) === 'down';
    if (target && (isCutOff || nodeOf(target) !== node)) return remove(target);
    if (source === undefined) return () => this.#launch(machine, node);
    if (target) return target.status?.podIP ? () => this.#complete(source, target) : undefined;
    const labels = { tier: null, ...machine.object.metadata.labels };
    if (Object.entries(labels).some(([key, value]) => (source.metadata.labels?.[key] ?? null) !== value))
      return () =>
        this.#cluster.bed.kube.api.callIfThere('PATCH', pathOf(idOfObject(source)), { metadata: { labels } });
    if (nodeOf(source) === node || isCutOff) return undefined;
    return source.status?.podIP ? () => this.#launch(machine, node, nodeOf(source)) : remove(source);
  }

  #launch(machine: Machine, node: string, from?: string): Promise<void> {
    const { name, namespace = '', labels } = machine.object.metadata;
    const options = { namespace, node, from, labels, machine: name, instance: machine.instance };
    return this.#objects.put(launcherPod(`${prefixOf(machine)}-${this.#launched++}`, options) as ManifestObject);
  }

  async #complete(source: KubeObject, target: KubeObject): Promise<void> {
    const { name, namespace = '' } = target.metadata;
    await reportArrival(this.#cluster, { name, namespace });
    await reportCompletion(this.#cluster, { name, namespace }, nodeOf(target));
    await this.#objects.delete(idOfObject(source));
    this.migrations += 1;
  }
}
