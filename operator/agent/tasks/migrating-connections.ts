/**
 * Copies the conntrack entries of a migrating virtual machine to its new node (docs/decisions/live-migration.md). Without them, that node would
 * choose other endpoints for the machine's connections to Services, and policies would take replies for new connections.
 */
import type { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { kinds, type NodeNetwork } from '../../../src/api/index.ts';
import {
  type ConntrackEntry,
  directionsOf,
  missingConnections,
  readEntries,
  type TrackedConnection,
} from '../../../src/kernel/conntrack/entries.ts';
import { insertion } from '../../../src/kernel/conntrack/insertion.ts';
import {
  readTransfer,
  receivingFlow,
  sendThrough,
  transferFrames,
  transferSubscription,
} from '../../../src/kernel/conntrack/transfer.ts';
import { readPacketIn } from '../../../src/kernel/packet-ins.ts';
import { nodeNetworkFacts } from '../../../src/model/facts.ts';
import { integrationBridge } from '../../../src/model/port-names.ts';
import { formatAddress } from '../../../src/net/address.ts';
import { datapathOf } from '../../../src/node/host/datapath.ts';
import { type MigratingPort, migratingPorts } from '../../../src/node/pods/migrating-ports.ts';
import { connectBridge, exchange } from '../host/bridge-socket.ts';
import { askProgram } from '../host/control-socket.ts';
import type { Core, Task } from '../task.ts';
import { Workers } from '../workers.ts';

/** The shortest pause between two rounds. */
const PAUSE_MS = 300;
/** ovs-vswitchd may read the node's whole table for a listing, so a slow round is followed by so many times its duration. */
const PAUSE_FACTOR = 3;
const TIMEOUT_MS = 10_000;
const MAX_CONNECTIONS = 10_000;
/** Messages for one request. Open vSwitch queues 100 packets for the receiving agent. */
const BATCH = 50;

/** The task. */
export function migratingConnections(core: Core): Task {
  if (!core.options.resumesConnections) return {};
  const copiers = new Workers((port: MigratingPort) => new ConnectionCopier(core, port));
  core.followed.add('migrating ports', migratingPorts, (ports) => void copiers.want(ports));
  return { stop: () => copiers.want([]) };
}

/** One end of the transfer for one port. Every round sends all connections, so a lost frame or a restart costs only time. */
class ConnectionCopier {
  readonly #core: Core;
  readonly #port: MigratingPort;
  readonly #received = new Map<string, TrackedConnection>();
  #socket: Socket | undefined;
  #peerChassis: string | undefined;
  #isStopped = false;
  #hasWarned = false;

  constructor(core: Core, port: MigratingPort) {
    this.#core = core;
    this.#port = port;
    void this.#run();
  }

  stop(): void {
    this.#isStopped = true;
    this.#socket?.destroy();
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      const started = performance.now();
      await (this.#port.isSource ? this.#send() : this.#receive()).catch((error: unknown) => this.#warn(error));
      await delay(Math.max(PAUSE_MS, PAUSE_FACTOR * (performance.now() - started)), undefined, { ref: false });
    }
  }

  #warn(error: unknown): void {
    if (this.#hasWarned || this.#isStopped) return;
    this.#hasWarned = true;
    this.#core.log.warn('cannot copy all connections of a migrating machine', { port: this.#port.port, error });
  }

  async #send(): Promise<void> {
    const tunnel = await this.#tunnel();
    const established = (await this.#entries()).filter(({ state }) => state === 'established');
    if (established.length > MAX_CONNECTIONS) this.#warn(`the machine has more than ${MAX_CONNECTIONS}`);
    const frames = transferFrames({ port: this.#port.port, connections: established.slice(0, MAX_CONNECTIONS) });
    await this.#write(frames.map((frame) => sendThrough(tunnel, frame)));
  }

  async #receive(): Promise<void> {
    if (!this.#socket || this.#socket.destroyed)
      this.#socket = connectBridge(integrationBridge, transferSubscription(), {
        message: (text) => this.#take(text),
        done() {},
        failed: (error) => this.#warn(error),
      });
    const wanted = [...this.#received.values()];
    this.#received.clear();
    // The flow is missing at first, after it has expired, and after a restart of Open vSwitch.
    if (wanted.length === 0) return this.#write([receivingFlow(await this.#tunnel())]);
    const { zone, addresses } = this.#port;
    const missing = missingConnections(wanted, await this.#entries());
    await this.#write(
      missing.map((each) => insertion(each, zone, addresses.includes(formatAddress(each.connection.client.address)))),
    );
  }

  #take(text: Buffer): void {
    const packet = readPacketIn(text);
    const transfer = packet && readTransfer(packet.frame);
    if (transfer?.port !== this.#port.port || this.#received.size >= MAX_CONNECTIONS) return;
    for (const connection of transfer.connections) this.#received.set(directionsOf(connection)[0], connection);
  }

  async #entries(): Promise<readonly ConntrackEntry[]> {
    const params = ['-m', datapathOf(this.#core.store.world), `zone=${this.#port.zone}`];
    return readEntries(await askProgram('ovs-vswitchd', 'dpctl/dump-conntrack', TIMEOUT_MS, params));
  }

  /** Ends early after a stop, because the zone may soon belong to another port. */
  async #write(messages: readonly Buffer[]): Promise<void> {
    for (let at = 0; at < messages.length && !this.#isStopped; at += BATCH)
      await exchange(integrationBridge, Buffer.concat(messages.slice(at, at + BATCH)), TIMEOUT_MS);
  }

  /** The OpenFlow port of OVN's tunnel to the other node. */
  async #tunnel(): Promise<number> {
    const { client, database } = this.#core;
    const { peer } = this.#port;
    // An agent watches only its own NodeNetwork.
    this.#peerChassis ??=
      nodeNetworkFacts(await client.get<NodeNetwork>(kinds.NodeNetwork, { name: peer })).chassis ?? peer;
    for (const { name, external_ids: ids } of database.client.replica.table('Port').rows()) {
      if (!ids.get('ovn-chassis-id')?.startsWith(`${this.#peerChassis}@`)) continue;
      const number = Number(database.interfaceRow(name)?.ofport);
      if (number > 0) return number;
    }
    throw new Error(`OVN has no tunnel to node ${peer}`);
  }
}
