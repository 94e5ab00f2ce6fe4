/**
 * Reads Vpcs, Subnets, NetworkAttachments and single namespaces from the API server, for decisions that a delayed watch would get wrong.
 * Calls at the same time share one read.
 */

import { classLabel, labels } from '../../../src/api/group.ts';
import { KubeError, type KubeObject } from '../../../src/kube/index.ts';
import { type SourceKind, sources } from '../../../src/model/sources.ts';
import { servingClaim } from '../../../src/topology/subnets/claimed-namespaces.ts';
import { Semaphore } from '../../process/semaphore.ts';
import type { StageContext } from '../stage.ts';

/** Reads at the same time. An API server answers from a cache that it brings up to date every 100 ms, however many ask. */
const READS = 4;

/** The kinds that are read. Each has the printer column `Version`. */
const KINDS = ['Vpc', 'Subnet', 'NetworkAttachment'] as const;

/**
 * Leaves out the parts of VpcClaims, because the API server would otherwise return every tenant's Vpc and Subnets for each pod. The store already
 * has the parts that this controller has written, and the pod's own claim is read separately.
 */
const notParts = { labelSelector: `!${labels.claimNamespace}` } as const;

/** The reads of one process. */
export class UncachedRead {
  readonly #context: StageContext;
  readonly #running = new Semaphore(READS);
  #next: Promise<void> | undefined;
  /** Namespaces that the next read includes. */
  #namespaces = new Set<string>();

  constructor(context: StageContext) {
    this.#context = context;
  }

  /** Resolves when the store holds the namespace, and every Vpc, Subnet and NetworkAttachment except the parts of VpcClaims, as committed before the call. @throws KubeError */
  look(namespace: string): Promise<void> {
    this.#namespaces.add(namespace);
    // A read that runs may have begun before the object that this caller must see was committed. The next one has not.
    this.#next ??= Promise.resolve().then(() =>
      this.#running.run(() => {
        this.#next = undefined;
        return this.#lookNow();
      }),
    );
    return this.#next;
  }

  async #lookNow(): Promise<void> {
    const { feed, line } = this.#context;
    const namespaces = [...this.#namespaces];
    this.#namespaces = new Set();
    const [named, missing] = await Promise.all([
      Promise.all(namespaces.map((name) => this.#namespace(name))),
      Promise.all(KINDS.map(async (kind) => ({ kind, objects: await this.#unlessWatched(kind) }))),
    ]);
    for (const { kind, objects } of missing) for (const object of objects) feed.put(kind, object);
    for (const namespace of named) if (namespace) feed.put('Namespace', namespace);
    await Promise.all(
      named.map((namespace) => namespace?.metadata.labels?.[classLabel] && this.#readClaim(namespace.metadata.name)),
    );
    // The objects above are in the store when this change runs.
    await new Promise<void>((resolve) => line.submit(resolve));
  }

  /** The objects of a kind, or none if its watch has brought them all. It usually has. */
  async #unlessWatched(kind: SourceKind): Promise<readonly KubeObject[]> {
    const { client, feed } = this.#context;
    const { type } = sources[kind];
    if (feed.holds(kind, await client.newestVersion(type, notParts))) return [];
    return (await client.list<KubeObject>(type, notParts)).items;
  }

  /** An edit of the claim that serves a namespace may have come with the pod. Without such a claim the pod waits anyway. */
  async #readClaim(namespace: string): Promise<void> {
    const { client, feed, store } = this.#context;
    const key = store.world.derive(servingClaim, namespace);
    if (key === undefined) return;
    const fieldSelector = `metadata.name=${key.slice(namespace.length + 1)}`;
    const { items } = await client.list<KubeObject>(sources.VpcClaim.type, { namespace, fieldSelector });
    for (const claim of items) feed.put('VpcClaim', claim);
  }

  async #namespace(name: string): Promise<KubeObject | undefined> {
    try {
      return await this.#context.client.get<KubeObject>(sources.Namespace.type, { name });
    } catch (error) {
      if (error instanceof KubeError && error.status === 404) return undefined;
      throw error;
    }
  }
}
