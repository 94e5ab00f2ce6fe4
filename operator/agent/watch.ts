/**
 * What the agent watches of the cluster, and how it gets into its store: only what concerns this node, where the API server can
 * select it, so that a cluster's size costs its nodes little.
 */
import { defaultName } from '../../src/api/index.ts';
import { compareVersions, type KubeClient, type KubeObject, Reflector } from '../../src/kube/index.ts';
import type { Log } from '../../src/log.ts';
import type { Inputs } from '../../src/model/facts.ts';
import { isOptional, type SourceKind, sources, trimOf } from '../../src/model/sources.ts';
import type { AgentInputs } from '../../src/node/facts.ts';
import type { Line } from '../../src/reconcile/line.ts';

/** How a {@link Watch} is set up. */
export type ClusterWatchOptions = {
  readonly client: KubeClient;
  readonly line: Line<AgentInputs>;
  readonly node: string;
  readonly log: Log;
  /** Called with a bug of ours: store and cluster may disagree, so the process must end. */
  readonly onBug: (error: unknown) => void;
  /** Called when the watch has seen that this node's NodeNetwork is not there. */
  readonly onNodeNetworkMissing: () => void;
};

/** What the agent of a node watches. */
export const watchesOf = (node: string): readonly (readonly [kind: SourceKind, fieldSelector?: string])[] => [
  ['NodeNetwork', `metadata.name=${node}`],
  // The controller's own IPs have the node in their spec, those that users made in their status.
  ['IP', `spec.node=${node}`],
  ['IP', `status.node=${node}`],
  // Those of virtual machines that are moving here.
  ['IP', `status.migration.node=${node}`],
  // Floating addresses, which this node translates for its own processes.
  ['IP', 'status.gateway!=,spec.node=,status.node='],
  ['Subnet'],
  ['MirrorSession'],
  ['FlowExport'],
  ['BGPPeer'],
  ['Vpc'],
  // Pods whose default route leads elsewhere need routes to what they offer.
  ['VpcPeering'],
  ['ProviderNetwork'],
  // Answers of the pods that they select do not come back through this node.
  ['Egress'],
  // Their domain names.
  ['ClusterNetworkPolicy'],
  ['NodeNames', `metadata.name=${node}`],
  ['NodeFlows', `metadata.name=${node}`],
  ['NetworkConfig', `metadata.name=${defaultName}`],
  // All of them: their addresses are clients that answers of pods do not come back through this node to.
  ['Node'],
  ['Namespace'],
  ['Pod', `spec.nodeName=${node}`],
  ['Service'],
  ['EndpointSlice'],
];

/** The agent's watches. */
export class Watch {
  readonly #options: ClusterWatchOptions;
  readonly #reflectors: readonly Reflector<KubeObject>[];

  constructor(options: ClusterWatchOptions) {
    this.#options = options;
    this.#reflectors = watchesOf(options.node).map(([kind, fieldSelector]) => this.#watch(kind, fieldSelector));
  }

  /** Begins to watch; resolves when everything has been seen once. */
  async start(signal: AbortSignal): Promise<void> {
    for (const reflector of this.#reflectors) reflector.start();
    await Promise.all(this.#reflectors.map((reflector) => reflector.synced(signal)));
  }

  /** Ends all watches. */
  async stop(): Promise<void> {
    await Promise.all(this.#reflectors.map((reflector) => reflector.stop()));
  }

  /** Whether every watch has been complete once. */
  get complete(): boolean {
    return this.#reflectors.every(({ complete }) => complete);
  }

  /** Which watch is broken at the moment, and why. The agent works on with what it has. */
  get problem(): string | undefined {
    const broken = this.#reflectors.find(({ complete, lastError }) => !complete || lastError !== undefined);
    if (!broken) return undefined;
    const { lastError } = broken;
    const reason = lastError instanceof Error ? lastError.message : String(lastError ?? 'not complete yet');
    return `cannot watch ${broken.type.plural}: ${reason}`;
  }

  #watch(kind: SourceKind, fieldSelector?: string): Reflector<KubeObject> {
    const { client, log, onBug } = this.#options;
    const reflector: Reflector<KubeObject> = new Reflector<KubeObject>(client, sources[kind].type, {
      fieldSelector,
      log,
      onError: onBug,
      project: trimOf(kind),
      optional: isOptional(kind),
      onEvent: (event, key) => this.#changed(kind, key, event.type === 'put' || !event.relist),
      onResync: () => {
        if (kind === 'NodeNetwork' && reflector.size === 0) this.#options.onNodeNetworkMissing();
      },
    });
    return reflector;
  }

  /**
   * Two watches may show one object in different versions: the newest stands. It is gone when no watch shows it.
   * @param seen whether the change was seen, and not inferred from a list
   */
  #changed(kind: SourceKind, key: string, seen: boolean): void {
    const newest = this.#reflectors
      .flatMap((reflector) => (reflector.type === sources[kind].type ? (reflector.get(key) ?? []) : []))
      .reduce<KubeObject | undefined>((best, each) => (best && !isNewer(each, best) ? best : each), undefined);
    if (newest) this.#options.line.put(kind, key, sources[kind].facts(newest as never) as Inputs[SourceKind], newest);
    // The agent creates its NodeNetwork again. Until then its last state stands, and the node stays attached.
    else if (kind === 'NodeNetwork') this.#options.onNodeNetworkMissing();
    else this.#options.line.remove(kind, key, seen);
  }
}

const isNewer = (a: KubeObject, b: KubeObject): boolean =>
  compareVersions(a.metadata.resourceVersion ?? '', b.metadata.resourceVersion ?? '') > 0;
