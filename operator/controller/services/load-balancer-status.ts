/** Writes `Service.status.loadBalancer` for Services with addresses from LoadBalancerIPPools, and events for Services that get none or name one that is refused. */

import type { Condition } from '../../../src/api/index.ts';
import { apiVersionOf, type EventRecorder, type KubeObject } from '../../../src/kube/index.ts';
import type { Inputs } from '../../../src/model/facts.ts';
import { pooledCondition } from '../../../src/model/kubernetes/kubernetes.ts';
import { sources } from '../../../src/model/sources.ts';
import { equal } from '../../../src/store/equal.ts';
import { portsToRecord } from '../../../src/topology/services/gateway-services.ts';
import { lostAnswers } from '../../../src/topology/services/large-answers.ts';
import { type PoolDecision, poolDecision } from '../../../src/topology/services/load-balancer-pools.ts';
import { omittedEndpoints } from '../../../src/topology/services/omitted-endpoints.ts';
import { externalPortsOf } from '../../../src/topology/services/outer-ports.ts';
import { patchAt, Stage, type StageContext } from '../stage.ts';
import { ServiceAddresses } from './service-addresses.ts';

/** What there is to do for a Service. */
interface Task {
  /** The wanted addresses of its status; `undefined` leaves it as it is. */
  readonly addresses: readonly string[] | undefined;
  readonly ports?: Inputs['Service']['heldPorts'];
  /** What the condition says about them. */
  readonly message: string;
  readonly finding: PoolDecision['finding'];
}

/** The stage. */
export class LoadBalancerStatus {
  readonly #context: StageContext;
  readonly #events: EventRecorder;
  readonly #stage: Stage;
  readonly #addresses: ServiceAddresses;
  /** The last message about each Service, by its key. */
  readonly #told = new Map<string, string>();

  constructor(context: StageContext, events: EventRecorder) {
    this.#context = context;
    this.#events = events;
    this.#addresses = new ServiceAddresses(context);
    this.#stage = new Stage('load balancer addresses', context).add<Task>({
      kind: 'Service',
      ask: (world, key) => {
        const service = world.get('Service', key);
        const concerned = service?.type === 'LoadBalancer' || service?.pooled;
        const decision = concerned ? poolDecision(world, key) : undefined;
        const ports = decision?.addresses && portsToRecord(world, key);
        const notes = decision?.addresses ? [world.derive(omittedEndpoints, key), lostAnswers(world, key)] : [];
        const task = taskOf(service, decision, notes, ports);
        return { ...task, finding: task.finding ?? (service && externalPortsOf(world, service)?.refusal) };
      },
      calls: ({ addresses, finding }) => addresses !== undefined || finding !== undefined,
      act: (key, task) => this.#act(key, task),
    });
    context.feed.listen({
      put: () => {},
      remove: (kind, key) => {
        if (kind === 'Service') this.#told.delete(key);
      },
    });
  }

  /** Begins to write: this process leads. */
  activate(): void {
    this.#stage.activate();
    this.#addresses.activate();
  }

  /** Starts no more work. */
  stop(): void {
    this.#stage.stop();
    this.#addresses.stop();
  }

  async #act(key: string, { addresses, ports, message, finding }: Task): Promise<boolean> {
    if (finding) this.#tell(key, finding);
    else this.#told.delete(key);
    if (addresses === undefined) return false;
    await patchAt(this.#context, 'Service', key, (present) => statusOf(present, addresses, ports, message), 'status');
    return true;
  }

  #tell(key: string, { reason, message }: NonNullable<Task['finding']>): void {
    const object = this.#context.store.raw('Service', key) as KubeObject | undefined;
    if (!object || this.#told.get(key) === message) return;
    this.#told.set(key, message);
    const { name, namespace, uid } = object.metadata;
    const regarding = { apiVersion: apiVersionOf(sources.Service.type), kind: 'Service', name, namespace, uid };
    this.#events.record({ regarding, type: 'Warning', action: 'Allocate', reason, note: message });
  }
}

const allocated = 'The addresses are from a LoadBalancerIPPool.';

function taskOf(
  service: Inputs['Service'] | undefined,
  decision: PoolDecision | undefined,
  notes: readonly (string | undefined)[],
  ports: Task['ports'],
): Task {
  const finding = decision?.finding;
  const message = [allocated, ...notes].filter((note) => note !== undefined).join(' ');
  if (!service) return { addresses: undefined, message, finding };
  const wanted = decision?.addresses;
  if (wanted) {
    const isWritten =
      service.pooled &&
      equal(wanted, service.ingress) &&
      equal(ports, service.heldPorts) &&
      service.pooledMessage === message;
    return { addresses: isWritten ? undefined : wanted, ports, message, finding };
  }
  // Addresses of a pool are removed with the pool, or when the type of the Service changes.
  return { addresses: service.pooled && !service.meta.deleting ? [] : undefined, message, finding };
}

/** The change of a Service's status. Conditions of other controllers in the same list stay. */
function statusOf(present: KubeObject, addresses: readonly string[], ports: Task['ports'], message: string): object {
  const { conditions = [] } = (present as { status?: { conditions?: readonly Condition[] } }).status ?? {};
  const others = conditions.filter(({ type }) => type !== pooledCondition);
  const since = conditions.find(({ type }) => type === pooledCondition)?.lastTransitionTime;
  const own = {
    type: pooledCondition,
    status: 'True',
    reason: 'Allocated',
    message,
    lastTransitionTime: since ?? new Date().toISOString(),
  };
  return {
    status: {
      loadBalancer: { ingress: addresses.length > 0 ? addresses.map((ip) => ({ ip, ipMode: 'VIP', ports })) : null },
      conditions: addresses.length > 0 ? [...others, own] : others,
    },
  };
}
