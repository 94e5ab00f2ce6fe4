// What kube-controller-manager does for StatefulSets, as far as addresses depend on it, and the promise that `Subnet.spec.retain` makes.
import { sources } from '../../../src/model/sources.ts';
import type { ApiServer, Stored } from './api-server.ts';
import type { Node, Sandbox } from './node.ts';
import type { Time } from './time.ts';

interface Surroundings {
  readonly api: ApiServer;
  readonly time: Time;
  readonly nodes: readonly Node[];
}

const ordinalOf = (pod: string): number => Number(pod.slice(pod.lastIndexOf('-') + 1));

/** The StatefulSets of a cluster. */
export class StatefulSets {
  readonly #around: Surroundings;
  /** What each member had last, with the uid of its set. */
  readonly #had = new Map<string, { readonly set: string; readonly addresses: string }>();

  constructor(around: Surroundings) {
    this.#around = around;
  }

  /** Creates a StatefulSet, or changes its number of members. */
  scale(name: string, replicas: number): void {
    const { api } = this.#around;
    const object = { metadata: { name, namespace: 'default' }, spec: { replicas } };
    api.call(api.all('StatefulSet').has(`default/${name}`) ? 'PATCH' : 'POST', sources.StatefulSet.type, object);
  }

  delete(name: string): void {
    const { api } = this.#around;
    if (api.all('StatefulSet').has(`default/${name}`))
      api.call('DELETE', sources.StatefulSet.type, { metadata: { name, namespace: 'default' } });
  }

  /** Creates missing members, adopts those without an owner and deletes those that are too many. */
  sync(): void {
    const { api, time, nodes } = this.#around;
    for (const { metadata, spec } of [...api.all('StatefulSet').values()]) {
      const { name, uid = '', namespace } = metadata;
      const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name, uid, controller: true }];
      const members = [...api.all('Pod').values()].filter((pod) => isMember(pod, name));
      for (const pod of members.filter((each) => !each.metadata.deletionTimestamp)) {
        if (ordinalOf(pod.metadata.name) >= spec.replicas) api.call('DELETE', sources.Pod.type, pod);
        else if (!pod.metadata.ownerReferences)
          api.call('PUT', sources.Pod.type, { ...pod, metadata: { ...pod.metadata, ownerReferences } });
      }
      for (let ordinal = 0; ordinal < spec.replicas; ordinal++) {
        const pod = `${name}-${ordinal}`;
        if (members.some((each) => each.metadata.name === pod)) continue;
        const nodeName = nodes[Math.floor(time.random() * nodes.length)]!.name;
        api.call('POST', sources.Pod.type, {
          metadata: { name: pod, namespace, ownerReferences },
          spec: { nodeName, containers: [{ name: 'main' }] },
        });
      }
      for (const pod of this.#had.keys()) if (ordinalOf(pod) >= spec.replicas) this.#had.delete(pod);
    }
  }

  /** A pod has got its addresses. Returns what is wrong: a member keeps its addresses as long as its set wants it. */
  attached({ uid, pod, addresses = [] }: Sandbox): readonly string[] {
    const object = this.#around.api.all('Pod').get(pod);
    const [owner] = object?.metadata.ownerReferences ?? [];
    if (object?.metadata.uid !== uid || !owner) return [];
    const before = this.#had.get(pod);
    const now = { set: owner.uid, addresses: addresses.join() };
    this.#had.set(pod, now);
    return before?.set === now.set && before.addresses !== now.addresses
      ? [`${pod} had ${before.addresses} and got ${now.addresses}`]
      : [];
  }

  /** The objects of the cluster are others from now on: the addresses may be, too. */
  forget(): void {
    this.#had.clear();
  }
}

const isMember = ({ metadata }: Stored, set: string): boolean =>
  metadata.name.startsWith(`${set}-`) && /^\d+$/.test(metadata.name.slice(set.length + 1));
