/** The disk and the ovsdb-server of a member, in its container. */
import { readFile } from 'node:fs/promises';
import { Backoff } from '../../../src/kube/pause.ts';
import type { Log } from '../../../src/log.ts';
import { unfilledKey } from '../../../src/northbound/unfilled.ts';
import { ask, Daemon, raftStateOf } from './daemon.ts';
import type { Orders } from './duties.ts';
import { FileReader, fileOf, marks, readOrders, storeOrders, tool, writeFounding, writeJoining } from './files.ts';
import { controlOf, daemonFlags, endpoint, listeners, socketOf } from './listeners.ts';
import type { Machine } from './member.ts';
import type { Database, Server, ServerState } from './plan.ts';

export class NodeMachine implements Machine {
  readonly #database: Database;
  readonly #log: Log;
  readonly #files: FileReader;
  readonly #backoff = new Backoff(500, 8_000);
  #daemon: Daemon | undefined;
  #startsAt = 0;
  #listens = false;
  #state: ServerState = { isRunning: false };

  constructor(database: Database, log: Log) {
    this.#database = database;
    this.#log = log;
    this.#files = new FileReader(database);
  }

  readOrders(): Promise<Orders | undefined> {
    return readOrders(this.#database);
  }

  storeOrders(orders: Orders): Promise<void> {
    return storeOrders(this.#database, orders);
  }

  async observe(): Promise<ServerState> {
    const isRunning = this.#daemon?.isRunning === true;
    const raft = isRunning ? await raftStateOf(this.#database) : undefined;
    if (raft?.isConnected) this.#backoff.reset();
    this.#state = { file: await this.#files.read(isRunning), isRunning, raft };
    return this.#state;
  }

  async isFilled(): Promise<boolean> {
    const { table, column } = marks[this.#database];
    const select = {
      op: 'select',
      table,
      columns: ['_uuid'],
      where: [[column, 'excludes', ['map', [[unfilledKey, 'true']]]]],
    };
    const results = await ask<readonly { readonly rows?: readonly unknown[] }[]>(
      socketOf(this.#database),
      'transact',
      listeners[this.#database].name,
      select,
    ).catch(() => []);
    return results[0]?.rows?.length === 1;
  }

  async run(isOpen: boolean): Promise<void> {
    const database = this.#database;
    const { file, raft } = this.#state;
    if (file === undefined) return;
    const remote = `pssl:${listeners[database].port}:${file.address.includes(':') ? `[${file.address}]` : file.address}`;
    // The controller must reach the northbound database to fill it. ovn-northd fills the southbound one through the socket.
    const listens = isOpen || database === 'northbound';
    if (this.#daemon?.isRunning) {
      if (listens && !this.#listens && raft) await ask(controlOf(database), 'ovsdb-server/add-remote', remote);
      if (raft) this.#listens ||= listens;
      return;
    }
    // The container stays, so that the keeper hears of a file that can't be run, and has it replaced.
    if (this.#daemon) {
      const status = await this.#daemon.exited;
      this.#daemon = undefined;
      this.#startsAt = performance.now() + this.#backoff.next();
      this.#log.warn('ovsdb-server has exited, and is started again', { status });
    }
    if (performance.now() < this.#startsAt) return;
    const remotes = [`punix:${socketOf(database)}`, ...(listens ? [remote] : [])].map((each) => `--remote=${each}`);
    this.#daemon = new Daemon('ovsdb-server', controlOf(database), [...daemonFlags, ...remotes, fileOf(database)]);
    this.#listens = listens;
  }

  async stop(): Promise<void> {
    await this.#daemon?.stop();
    this.#daemon = undefined;
    this.#startsAt = 0;
  }

  found(address: string): Promise<void> {
    return writeFounding(this.#database, address, this.#log);
  }

  prepare(cluster: string, address: string, others: readonly string[]): Promise<void> {
    return writeJoining(this.#database, cluster, address, others);
  }

  async remove({ server, address }: Server): Promise<void> {
    const { name, raftPort } = listeners[this.#database];
    const isAmbiguous = this.#state.raft?.servers.some((each) => each.server === server && each.address !== address);
    await ask(controlOf(this.#database), 'cluster/kick', name, isAmbiguous ? endpoint(address, raftPort) : server);
  }

  async leave(): Promise<void> {
    await ask(controlOf(this.#database), 'cluster/leave', listeners[this.#database].name);
  }

  /** Gives the cluster the schema of this image, if that is newer. It never goes back to an older one, which could lose rows. */
  async convert(): Promise<void> {
    const { name, schema } = listeners[this.#database];
    const socket = socketOf(this.#database);
    const own = (JSON.parse(await readFile(schema, 'utf8')) as Versioned).version;
    const served = (await ask<Versioned>(socket, 'get_schema', name)).version;
    if (own.localeCompare(served, 'en', { numeric: true }) <= 0) return;
    this.#log.info('converting the database', { from: served, to: own });
    await tool('ovsdb-client', '--timeout=120', 'convert', `unix:${socket}`, schema);
  }
}

interface Versioned {
  readonly version: string;
}
