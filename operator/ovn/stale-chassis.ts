/**
 * Deletes each chassis that has no Node, or a foreign one. The controller can't, because it reaches the bundled southbound database through the relay, where only a
 * chassis may delete itself. A stale chassis would keep its address from the next node that gets it.
 */

import type { LabelSelector } from '../../src/api/index.ts';
import { nodes } from '../../src/kube/built-in.ts';
import { KeyedQueue, type KubeClient, KubeError, type Reflector } from '../../src/kube/index.ts';
import type { Log } from '../../src/log.ts';
import { hasForeignLabels } from '../../src/model/hybrid/foreign-nodes.ts';
import { hostPort } from '../../src/net/text.ts';
import { OvsdbClient, type TlsMaterial } from '../../src/ovsdb/index.ts';
import { type SouthboundTables, southboundDatabase } from '../../src/southbound/tables.ts';
import { ovnPrograms } from '../install/ovn-workloads.ts';
import { southboundPorts } from './identities.ts';
import { type Node, podsOf, readinessOf } from './workloads.ts';

/** An ovn-controller registers its chassis again until its pod ends, which is after its Node has gone. */
const lookEveryMs = 60_000;

/** How a {@link StaleChassis} is set up. */
export interface StaleChassisOptions {
  readonly client: KubeClient;
  readonly nodes: Reflector<Node>;
  /** The nodes to which the installation is confined. */
  readonly selector?: LabelSelector;
  /** This program's node. No firewall is in the way to its member. */
  readonly ownNode: string;
  readonly tls: () => Promise<TlsMaterial>;
  readonly log: Log;
}

/** Looks once a minute, and when it is asked to. */
export class StaleChassis {
  readonly #options: StaleChassisOptions;
  readonly #queue: KeyedQueue;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: StaleChassisOptions) {
    this.#options = options;
    this.#queue = new KeyedQueue({ name: 'stale chassis', work: () => this.#sweep(), log: options.log });
  }

  start(): void {
    this.#timer = setInterval(() => this.look(), lookEveryMs);
    this.look();
  }

  look(): void {
    this.#queue.add('');
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#queue.stop();
  }

  async #sweep(): Promise<void> {
    const { tls, log } = this.#options;
    const endpoints = await this.#members();
    if (endpoints.length === 0) return;
    const tables = { Chassis: ['name'], Chassis_Private: ['name'] } as const;
    const options = { database: southboundDatabase, endpoints, tables, tls, leaderOnly: false };
    const database = new OvsdbClient<SouthboundTables>(options);
    const deadline = AbortSignal.timeout(30_000);
    database.start();
    try {
      await Promise.all([database.synced(deadline), this.#options.nodes.synced(deadline)]);
      const both = ['Chassis_Private', 'Chassis'] as const;
      const names = both.flatMap((table) => [...database.replica.table(table).rows()].map(({ name }) => name));
      for (const name of new Set(names)) {
        if (await this.#hasNode(name)) continue;
        const where = [['name', '==', name]] as const;
        await database.transact(
          both.map((table) => ({ op: 'delete', table, where })),
          deadline,
        );
        log.info('removed a chassis that has no Node', { chassis: name });
      }
    } finally {
      await database.stop();
    }
  }

  /** Members of earlier releases have no relay. The controller deletes there. */
  async #members(): Promise<readonly string[]> {
    const { client, ownNode } = this.#options;
    return (await podsOf(client, ovnPrograms.central))
      .filter((pod) => readinessOf(pod)?.status === 'True' && pod.spec.containers.some(({ name }) => name === 'relay'))
      .sort((a, b) => Number(b.spec.nodeName === ownNode) - Number(a.spec.nodeName === ownNode))
      .flatMap(({ status }) => (status?.hostIP ? [`ssl:${hostPort(status.hostIP, southboundPorts.member)}`] : []));
  }

  /** The watch may lag behind a new Node, so the server has the last word. */
  async #hasNode(name: string): Promise<boolean> {
    const { client, nodes: known, selector } = this.#options;
    const node = known.get(name);
    if (node && !hasForeignLabels(node.metadata.labels, selector)) return true;
    if (!/^[a-z0-9][a-z0-9.-]*$/.test(name)) return false;
    try {
      return !hasForeignLabels((await client.get(nodes, { name })).metadata.labels, selector);
    } catch (error) {
      if (error instanceof KubeError && error.status === 404) return false;
      throw error;
    }
  }
}
