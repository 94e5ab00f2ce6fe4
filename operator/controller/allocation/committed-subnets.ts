/**
 * What a new pod needs, by all Subnets and NetworkAttachments that were created before it. Each kind has its own watch, and another one may
 * lag behind that of pods: `kubectl apply` of a Subnet and its pods would put the first pods into the default Subnet, which may be of another
 * Vpc. Pods that come with their NetworkAttachment would lack its interface. So both are read from the API server before a pod is connected.
 *
 * The read begins when a pod is first seen. Usually it ends before the pod has a node or its turn in a burst.
 */

import { type PodNeed, podNeed } from '../../../src/allocation/need.ts';
import { ipOfPod, mainInterface } from '../../../src/model/addressing/pod-ip.ts';
import type { Inputs, IPFacts } from '../../../src/model/facts.ts';
import { hasFeature } from '../../../src/model/role.ts';
import type { StageContext } from '../stage.ts';
import { UncachedRead } from './uncached-read.ts';

/** A read that began after a pod was created. */
interface PodRead {
  readonly uid: string;
  readonly done: Promise<void>;
}

/** Answers for pods without an IP. */
export class CommittedSubnets {
  readonly #context: StageContext;
  readonly #uncached: UncachedRead;
  /** By pod, until it has an IP or is gone. */
  readonly #reads = new Map<string, PodRead>();

  /** @param isActive whether this process allocates, and its store is complete */
  constructor(context: StageContext, isActive: () => boolean) {
    this.#context = context;
    this.#uncached = new UncachedRead(context);
    context.feed.listen({
      put: (kind, key, facts) => {
        if (kind === 'Pod' && isActive()) this.#expect(key, facts as Inputs['Pod']);
        // That of eth0 is the last.
        if (kind === 'IP' && (facts as IPFacts).spec.interface === mainInterface)
          this.#reads.delete(podOf(facts as IPFacts));
      },
      remove: (kind, key) => {
        if (kind === 'Pod') this.#reads.delete(key);
      },
    });
  }

  /** What a pod needs next. */
  async need(key: string, pod: Inputs['Pod']): Promise<PodNeed> {
    await this.#readFor(key, pod);
    return podNeed(this.#context.store.world, key);
  }

  /** Begins to read for a pod that will need an address. */
  #expect(key: string, pod: Inputs['Pod']): void {
    if (pod.hostNetwork || pod.terminal || pod.meta.deleting) return;
    // Beside another plugin, most pods never need an address, and must cost no request.
    if (!hasFeature(this.#context.store.world, 'mainInterface')) return;
    if (ipOfPod(this.#context.store.world, pod.meta) !== undefined) return;
    // The caller that needs the answer sees the error and retries.
    this.#readFor(key, pod).catch(() => {});
  }

  #readFor(key: string, { meta: { uid, namespace } }: Inputs['Pod']): Promise<void> {
    const known = this.#reads.get(key);
    if (known?.uid === uid) return known.done;
    const read = { uid, done: this.#uncached.look(namespace) };
    this.#reads.set(key, read);
    read.done.catch(() => {
      if (this.#reads.get(key) === read) this.#reads.delete(key);
    });
    return read.done;
  }
}

const podOf = ({ meta, spec }: IPFacts): string => `${meta.namespace}/${spec.target?.name}`;
