/** Ends the flows through a node's Gateways that an edit has given another source address. Their next packet gets the new address. */
import { type Egress, findCondition, type Subnet } from '../../../src/api/index.ts';
import { switchSelector } from '../../../src/kernel/connections.ts';
import type { Log } from '../../../src/log.ts';
import {
  addressKey,
  type GatewaySnat,
  gatewaySnatRules,
  hasLostAddress,
  loadBalancerTraffic,
  type PodEgresses,
} from '../../../src/node/connections/gateway-snat.ts';
import { isOutdated } from '../../../src/node/connections/stale-snat.ts';
import { type AgentInputs, local } from '../../../src/node/facts.ts';
import { datapathOf } from '../../../src/node/host/datapath.ts';
import { gatewayRouterName } from '../../../src/northbound/names.ts';
import { equal } from '../../../src/store/equal.ts';
import type { Store } from '../../../src/store/store.ts';
import { flushConnections } from '../host/control-socket.ts';
import { Sweeps } from './sweeps.ts';
import { deleteEach, switchConnections } from './tables.ts';

/** The state of one Gateway before a change. */
interface Earlier {
  readonly gateway: GatewaySnat;
  readonly pods: PodEgresses;
}

/** The flows through the Gateways of one node. */
export class GatewayFlows {
  readonly #store: Store<AgentInputs>;
  readonly #sweeps: Sweeps<Earlier>;
  readonly #pods = new Map<string, readonly string[]>();
  /** The Gateways that have changed since the last search began. A label on a namespace changes many pods, and one record is enough for all. */
  readonly #changed = new Set<string>();
  #gateways: readonly GatewaySnat[] = [];

  constructor(store: Store<AgentInputs>, log: Log) {
    this.#store = store;
    this.#sweeps = new Sweeps((changes, signal) => this.#sweep(changes, signal), log);
  }

  /** Sets the rules. A Gateway that is new to this agent is searched too, because it may have lost an address while no agent ran. */
  want(gateways: readonly GatewaySnat[]): void {
    for (const gateway of gateways) {
      const before = this.#gateways.find(({ name }) => name === gateway.name);
      if (!equal(before, gateway)) this.#record(before ?? gateway);
    }
    this.#gateways = gateways;
  }

  /** Sets the Egresses of an address. A pod that starts or ends has no flows to correct, so only `isRunning` starts a search. */
  setEgresses(vpc: string, address: string, egresses: readonly string[], isRunning: boolean): void {
    const key = addressKey(vpc, address);
    if (equal(this.#pods.get(key) ?? [], egresses)) return;
    for (const gateway of this.#gateways)
      if (isRunning && gateway.vpc === vpc && !this.#changed.has(gateway.name)) this.#record(gateway);
    if (egresses.length > 0) this.#pods.set(key, egresses);
    else this.#pods.delete(key);
  }

  /** Resolves when no search is under way. */
  stop(): Promise<void> {
    return this.#sweeps.stop();
  }

  #record(gateway: GatewaySnat): void {
    this.#changed.add(gateway.name);
    this.#sweeps.add({ gateway, pods: new Map(this.#pods) });
  }

  #isInEffect(kind: 'Egress' | 'Subnet', name: string): boolean {
    const object = this.#store.raw(kind, name) as Egress | Subnet | undefined;
    const programmed = findCondition(object?.status?.conditions, 'Programmed');
    return programmed?.reason === 'Programmed' && programmed.observedGeneration === object?.metadata.generation;
  }

  async #sweep(changes: readonly Earlier[], signal: AbortSignal): Promise<boolean> {
    this.#changed.clear();
    const { world } = this.#store;
    const datapath = datapathOf(world);
    const isOfService = loadBalancerTraffic(world);
    const stale: (readonly string[])[] = [];
    for (const gateway of this.#gateways) {
      const earlier = changes
        .filter((each) => each.gateway.name === gateway.name)
        .map((each) => gatewaySnatRules(each.gateway, each.pods));
      const zone = world.get('Zones', local)?.byPort.get(`${gatewayRouterName(gateway.name)}_snat`);
      if (earlier.length === 0 || zone === undefined) continue;
      const rules = gatewaySnatRules(gateway, this.#pods, (kind, name) => this.#isInEffect(kind, name));
      for (const connection of await switchConnections(datapath, zone))
        if (
          hasLostAddress(connection, gateway, rules) ||
          (!isOfService(connection) && isOutdated(connection, rules, earlier))
        )
          stale.push(switchSelector(connection));
    }
    await deleteEach(stale, (selector) => flushConnections(datapath, selector), signal);
    return stale.length > 0;
  }
}
