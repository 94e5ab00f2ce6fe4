/**
 * Reads Vpcs, Subnets, NetworkAttachments and single namespaces from the API server, for decisions that a delayed watch would get wrong.
 * Calls at the same time share one read.
 */
import { KubeError, type KubeObject } from '../../../src/kube/index.ts';
import { sources } from '../../../src/model/sources.ts';
import { Semaphore } from '../../process/semaphore.ts';
import type { StageContext } from '../stage.ts';

/** Reads at the same time. An API server answers from a cache that it brings up to date every 100 ms, however many ask. */
const READS = 4;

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

  /** Resolves when the store holds every Vpc, Subnet and NetworkAttachment, and the namespace, as committed before the call. @throws KubeError */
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
    const { client, feed, line } = this.#context;
    const namespaces = [...this.#namespaces];
    this.#namespaces = new Set();
    const [named, ...lists] = await Promise.all([
      Promise.all(namespaces.map((name) => this.#namespace(name))),
      client.list<KubeObject>(sources.Vpc.type),
      client.list<KubeObject>(sources.Subnet.type),
      client.list<KubeObject>(sources.NetworkAttachment.type),
    ]);
    for (const vpc of lists[0].items) feed.put('Vpc', vpc);
    for (const subnet of lists[1].items) feed.put('Subnet', subnet);
    for (const attachment of lists[2].items) feed.put('NetworkAttachment', attachment);
    for (const namespace of named) if (namespace) feed.put('Namespace', namespace);
    // The objects above are in the store when this change runs.
    await new Promise<void>((resolve) => line.submit(resolve));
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
