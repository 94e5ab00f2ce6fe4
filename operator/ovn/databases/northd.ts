/** Runs ovn-northd against the present members. One of all works, the others stand by. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Log } from '../../../src/log.ts';
import { equal } from '../../../src/store/equal.ts';
import { ask, Daemon, raftStateOf } from './daemon.ts';
import { isOpen } from './duties.ts';
import { readOrders } from './files.ts';
import { daemonFlags, endpoint, listeners, socketOf } from './listeners.ts';
import { type Database, databases } from './plan.ts';

const control = '/run/ovn/ovn-northd.ctl';

/** The allocator of ovn-northd in the image. It spends much of its time in `malloc` and `free`. */
export const allocator = 'libjemalloc.so.2';

/** Its settings (jemalloc(3), `MALLOC_CONF`): huge pages where the kernel has them, for ovn-northd's large hash tables. */
export const allocatorSettings = 'thp:always,metadata_thp:auto';

export class Northd {
  readonly #log: Log;
  readonly #endpoints = new Map<Database, readonly string[]>();
  #running: { readonly daemon: Daemon; readonly args: readonly string[] } | undefined;
  #hasConnected = false;

  constructor(log: Log) {
    this.#log = log;
  }

  /** @returns whether it has reached the databases @throws if it has exited */
  async step(): Promise<boolean> {
    if (this.#running?.daemon.isRunning === false)
      throw new Error(`ovn-northd has exited with ${await this.#running.daemon.exited}`);
    const args = await this.#wantedArgs();
    if (!equal(args, this.#running?.args)) {
      await this.stop();
      this.#log.info(args ? 'starting ovn-northd' : 'ovn-northd waits for the databases', { args });
      if (args) {
        const daemon = new Daemon('ovn-northd', control, [...daemonFlags, ...args], await this.#environment());
        this.#running = { daemon, args };
      }
    }
    // It answers nothing while it computes, so it is asked only until it has connected.
    this.#hasConnected ||= this.#running !== undefined && (await isConnected());
    return this.#hasConnected;
  }

  async stop(): Promise<void> {
    await this.#running?.daemon.stop();
    this.#running = undefined;
    this.#hasConnected = false;
  }

  /** jemalloc refuses to work on a kernel with larger pages than it was built for. */
  async #environment(): Promise<NodeJS.ProcessEnv> {
    const env = { ...process.env, LD_PRELOAD: allocator, MALLOC_CONF: allocatorSettings };
    try {
      await promisify(execFile)('ovn-northd', ['--version'], { env });
      return env;
    } catch (error) {
      this.#log.warn('ovn-northd runs without jemalloc', { error });
      return process.env;
    }
  }

  /** `undefined` while it must not run: from a northbound database that is not filled it would delete the flows of running pods. */
  async #wantedArgs(): Promise<readonly string[] | undefined> {
    if (!isOpen(await readOrders('northbound'))) this.#endpoints.clear();
    else
      for (const database of databases) {
        const raft = await raftStateOf(database);
        const endpoints = raft?.servers.map(({ address }) => endpoint(address, listeners[database].port));
        if (raft?.isConnected && endpoints) this.#endpoints.set(database, endpoints);
      }
    const [northbound, southbound] = databases.map((database) => this.#endpoints.get(database)?.join(','));
    if (northbound === undefined || southbound === undefined) return undefined;
    // With the socket, the one beside the leader works while the port is closed for a rebuild, or by a firewall.
    // It comes last: after a list that begins with a socket ovn-northd sends no probes, and would wait for ever for a leader that fell silent.
    return [`--ovnnb-db=${northbound}`, `--ovnsb-db=${southbound},unix:${socketOf('southbound')}`];
  }
}

/** Only the one beside the southbound leader must reach it: a firewall may block the members' port, and members of earlier releases lack it. */
async function isConnected(): Promise<boolean> {
  const reaches = async (name: string): Promise<boolean> =>
    (await ask(control, `${name}-connection-status`).catch(() => '')).trim() === 'connected';
  if (!(await reaches('nb'))) return false;
  return (await reaches('sb')) || (await raftStateOf('southbound'))?.isLeader === false;
}
