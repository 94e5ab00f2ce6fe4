/**
 * Keeps new pods off a node whose agent is not ready. Running pods stay, because they need no agent. It sets the Node's condition
 * NetworkUnavailable, for which Kubernetes adds a taint with the effect NoSchedule (pkg/controller/nodelifecycle, `TaintNodesByCondition`).
 * With the condition Ready=False instead, the node would lose its pods after five minutes.
 *
 * The state of the agent is that of its pod: the readiness probe fails when the agent crashes, hangs, or can't attach pods. This needs no
 * heartbeats. The controller also writes the state into the NodeNetwork, because the agent can't.
 *
 * A former network plugin may have left the condition behind, as Calico does when it stops. It is cleared once the node's agent is ready.
 *
 * Beside another network plugin, the Node's conditions belong to that plugin, and most pods need no agent. Only the NodeNetwork is written then.
 */

import { agentAwayReason } from '../../../src/api/group.ts';
import {
  buildConditions,
  defaultName,
  findCondition,
  type NodeNetwork,
  systemNamespace,
  type Verdicts,
} from '../../../src/api/index.ts';
import { KeyedQueue, KubeError, type KubeObject, Reflector } from '../../../src/kube/index.ts';
import type { PodObject } from '../../../src/kube/objects.ts';
import { hasFeature } from '../../../src/model/role.ts';
import { sources } from '../../../src/model/sources.ts';
import { isAgentAway } from '../../../src/topology/health/fitness.ts';
import { patchAt, type StageContext } from '../stage.ts';

/** `reason` of the condition when the agent is back. */
const backReason = 'SubnetesAgentReady';

/** The reasons by which the uninstallation knows the condition. */
export const agentReasons: readonly string[] = [agentAwayReason, backReason];

/** `reason` of a cloud's route controller, which clears the condition itself and would set it again. */
const cloudReason = 'NoRouteCreated';

/** The label of the agents' pods, which operator/install/programs.ts writes. */
const agentPods = 'app.kubernetes.io/component=agent';

/** Milliseconds for which an agent may be away. An agent that is replaced is ready again sooner. */
const graceMs = 30_000;

type Condition = {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
};

/** The stage. */
export class AgentPresence {
  readonly #context: StageContext;
  readonly #graceMs: number;
  readonly #queue: KeyedQueue;
  readonly #pods: Reflector<PodObject>;
  /** Nodes whose agent is not ready: the timer of the grace period; `undefined` when that is over. */
  readonly #unready = new Map<string, NodeJS.Timeout | undefined>();
  /** Nodes whose agent had no NetworkConfig: their grace period begins anew when there is one. */
  readonly #excused = new Set<string>();
  /** Nodes on which another program's condition was cleared. If it returns, that program still runs, and its condition stays. */
  readonly #cleared = new Set<string>();

  constructor(context: StageContext, options: { readonly graceMs?: number } = {}) {
    this.#context = context;
    this.#graceMs = options.graceMs ?? graceMs;
    this.#queue = new KeyedQueue({ name: 'agents', work: (node) => this.#write(node), log: context.log });
    this.#pods = new Reflector<PodObject>(context.client, sources.Pod.type, {
      namespace: systemNamespace,
      labelSelector: agentPods,
      onEvent: ({ object }) => this.#look(object.spec?.nodeName),
      // A pod that was deleted while no controller led has no event.
      onResync: () => {
        const { world } = context.store;
        for (const node of world.all('Node')) if (isAgentAway(world, node)) this.#look(node);
      },
      log: context.log,
    });
    const onConfig = (kind: string) => {
      if (kind === 'NetworkConfig') for (const node of this.#unready.keys()) this.#queue.add(node);
    };
    context.feed.listen({
      put: (kind, key) => {
        onConfig(kind);
        // The former plugin may stop after the agent became ready.
        if (kind === 'Node' && context.store.world.get('Node', key)?.isNetworkUnavailable && this.#mayClear(key))
          this.#queue.add(key);
      },
      remove: (kind, key) => {
        onConfig(kind);
        if (kind === 'Node') this.#cleared.delete(key);
      },
    });
  }

  /** Begins to write: this process leads. */
  activate(): void {
    this.#pods.start();
  }

  /** Writes nothing more. */
  stop(): void {
    void this.#pods.stop();
    this.#queue.stop();
    for (const timer of this.#unready.values()) clearTimeout(timer);
  }

  #look(node: string | undefined): void {
    if (node === undefined) return;
    const unready = this.#agentsOf(node).length > 0 && !this.#agentsOf(node).some(isReady);
    if (!unready) {
      clearTimeout(this.#unready.get(node));
      this.#unready.delete(node);
      this.#queue.add(node);
    } else if (!this.#unready.has(node)) this.#beginGrace(node);
    // The reason may be another one now.
    else if (this.#unready.get(node) === undefined) this.#queue.add(node);
  }

  #beginGrace(node: string): void {
    clearTimeout(this.#unready.get(node));
    const timer = setTimeout(() => {
      this.#unready.set(node, undefined);
      this.#queue.add(node);
    }, this.#graceMs);
    this.#unready.set(node, timer);
  }

  /** The agent's pods on a node: two while one replaces the other, and none while Subnetes is being uninstalled. */
  #agentsOf(node: string): readonly PodObject[] {
    return [...this.#pods.objects()].filter(({ spec }) => spec?.nodeName === node);
  }

  #mayClear(node: string): boolean {
    return !this.#cleared.has(node) && this.#agentsOf(node).some(isReady);
  }

  async #write(name: string): Promise<boolean> {
    const { client, store, log } = this.#context;
    // Without a NetworkConfig no agent is ready. The events of new pods say so, which helps more than nodes that take none.
    const configured = store.world.get('NetworkConfig', defaultName) !== undefined;
    if (!configured && this.#unready.has(name)) this.#excused.add(name);
    else if (this.#excused.delete(name) && this.#unready.has(name)) this.#beginGrace(name);
    const away = configured && this.#unready.has(name) && this.#unready.get(name) === undefined;
    if (!hasFeature(store.world, 'foreignWrites')) {
      const isInGrace = configured && !away && this.#unready.has(name);
      return !isInGrace && this.#markNodeNetwork(name, away);
    }
    const node = await client.get(sources.Node.type, { name }).catch((error: unknown) => {
      if (error instanceof KubeError && error.notFound) return undefined;
      throw error;
    });
    const conditions = (node as { readonly status?: { readonly conditions?: readonly Condition[] } } | undefined)
      ?.status?.conditions;
    if (!node || !conditions) return false;
    const present = conditions.find(({ type }) => type === 'NetworkUnavailable');
    const isOurs = present?.status === 'True' && present.reason === agentAwayReason;
    // A new leader begins a grace period of its own, which does not bring the agent back.
    if (isOurs && !away && configured && this.#unready.has(name)) return false;
    const isForeign = present?.status === 'True' && !isOurs;
    if (isForeign && (present.reason === cloudReason || !this.#mayClear(name))) return false;
    if (isOurs ? away && present.message === this.#explain(name) : !away && !isForeign) return false;
    const now = new Date().toISOString().replace(/\.\d+Z$/, 'Z');
    const since = (away && isOurs && present.lastTransitionTime) || now;
    const condition = {
      type: 'NetworkUnavailable',
      lastHeartbeatTime: now,
      lastTransitionTime: since,
      ...(away
        ? { status: 'True', reason: agentAwayReason, message: this.#explain(name) }
        : { status: 'False', reason: backReason, message: 'The Subnetes agent can attach pods.' }),
    };
    const others = conditions.filter(({ type }) => type !== 'NetworkUnavailable');
    const options = { subresource: 'status', resourceVersion: node.metadata.resourceVersion };
    if (away) await patchAt(this.#context, 'NodeNetwork', name, doubted, 'status');
    await client.patch(sources.Node.type, { name }, { status: { conditions: [...others, condition] } }, options);
    if (isForeign) {
      this.#cleared.add(name);
      log.info('cleared the condition NetworkUnavailable of a former network plugin', {
        node: name,
        reason: present.reason,
      });
      return true;
    }
    log.info(away ? 'the agent of a node is down: new pods are kept off the node' : 'the agent of a node is back', {
      node: name,
    });
    return true;
  }

  async #markNodeNetwork(name: string, away: boolean): Promise<boolean> {
    const patch = (object: KubeObject): object | undefined => {
      if (((object as unknown as NodeNetwork).status?.agentAway ?? false) === away) return undefined;
      if (!away) return { status: { agentAway: null } };
      const command = `kubectl -n ${systemNamespace} describe pod ${this.#agentsOf(name)[0]?.metadata.name ?? ''}`;
      return { status: { ...doubted(object, command)?.status, agentAway: true } };
    };
    if (!(await patchAt(this.#context, 'NodeNetwork', name, patch, 'status'))) return false;
    this.#context.log.info(away ? 'the agent of a node is down' : 'the agent of a node is back', { node: name });
    return true;
  }

  #explain(node: string): string {
    const [pod] = this.#agentsOf(node);
    const reason = pod?.status?.containerStatuses?.find(({ state }) => state?.waiting)?.state?.waiting?.reason;
    return (
      `The Subnetes agent on this node is not ready${reason === undefined ? '' : ` (${reason})`}. Running pods stay connected, and new pods ` +
      `are kept off the node. See kubectl -n ${systemNamespace} describe pod ${pod?.metadata.name ?? ''}`
    );
  }
}

/** The status of a NodeNetwork that says Ready though its agent is away; the agent corrects it when it is back. */
function doubted(
  object: KubeObject,
  command = `kubectl describe node ${object.metadata.name}`,
): { readonly status: object } | undefined {
  const { metadata, status } = object as unknown as NodeNetwork;
  const previous = status?.conditions ?? [];
  if (findCondition(previous, 'Ready')?.status !== 'True') return undefined;
  const message = `The agent of node ${metadata.name} is not ready, so what it last said may be outdated. See ${command}`;
  const verdicts = {
    ...Object.fromEntries(previous.map((condition) => [condition.type, condition])),
    Ready: { status: 'Unknown', reason: 'AgentLost', message },
  } as unknown as Verdicts;
  const { generation } = metadata;
  return { status: { conditions: buildConditions(verdicts, { generation, previous, now: new Date() }) } };
}

const isReady = ({ status }: PodObject): boolean =>
  status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True') === true;
