/**
 * Notices when the node's ovn-controller or ovs-vswitchd has ended. Open vSwitch's database does not tell, because what they wrote there stays. The
 * agent shares the node's processes (hostPID), and looks at the one process until that is gone.
 */
import { readFileSync } from 'node:fs';
import { readdir, readlink } from 'node:fs/promises';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Poller } from './poller.ts';

/** How a {@link NodeProgram} is set up. */
export type NodeProgramOptions = {
  /** The name of its process. */
  readonly program: string;
  /** Another program of each node: an agent that does not see it in its own network does not see the node's processes. */
  readonly witness: string;
  /** Called when {@link NodeProgram.isMissing} changes. */
  readonly onChange: () => void;
  /** The folder of proc(5). */
  readonly processes?: string;
  readonly intervalMs?: number;
  /** How long it may be away, in milliseconds: an upgrade starts it again. */
  readonly toleratedMs?: number;
};

/** Names that are read before the event loop gets its turn: a few milliseconds. */
const namesPerTurn = 200;

/** One program of this node. */
export class NodeProgram {
  readonly #options: NodeProgramOptions;
  readonly #processes: string;
  readonly #poller: Poller<boolean>;
  /** Its last process; `undefined` before the first was seen. */
  #pid: string | undefined;
  #missingSince: number | undefined;
  #isMissing = false;

  constructor(options: NodeProgramOptions) {
    this.#options = options;
    this.#processes = options.processes ?? '/proc';
    this.#poller = new Poller(
      options.intervalMs ?? 5_000,
      () => this.#runs(),
      (runs) => this.#judge(runs),
    );
  }

  /** Whether it does not run, and has not for a while. */
  get isMissing(): boolean {
    return this.#isMissing;
  }

  /** Begins to look. */
  start(): void {
    this.#poller.start();
  }

  /** Looks no more. */
  stop(): void {
    this.#poller.stop();
  }

  #judge(runs: boolean): void {
    const { onChange, toleratedMs = 15_000 } = this.#options;
    if (runs) this.#missingSince = undefined;
    else this.#missingSince ??= performance.now();
    const isMissing = this.#missingSince !== undefined && performance.now() - this.#missingSince >= toleratedMs;
    const isNews = isMissing !== this.#isMissing;
    this.#isMissing = isMissing;
    if (isNews) onChange();
  }

  async #runs(): Promise<boolean> {
    const { program, witness } = this.#options;
    if (this.#pid !== undefined && this.#nameOf(this.#pid) === program) return true;
    const entries = await readdir(this.#processes).catch(() => []);
    const pids = entries.filter((entry) => /^[0-9]+$/.test(entry));
    const names: (string | undefined)[] = [];
    for (const pid of pids) {
      names.push(this.#nameOf(pid));
      if (names.length % namesPerTurn === 0) await nextTurn();
    }
    const own = await this.#networkOf('self');
    const find = async (name: string) => {
      const all = pids.filter((_, index) => names[index] === name);
      const networks = await Promise.all(all.map((pid) => this.#networkOf(pid)));
      return { all, ours: all.find((_, index) => networks[index] === own) };
    };
    const found = await find(program);
    if (found.ours !== undefined) {
      this.#pid = found.ours;
      return true;
    }
    // One in another network namespace may be this node's, unless this node had one in its own.
    return (await find(witness)).ours === undefined || (found.all.length > 0 && this.#pid === undefined);
  }

  /** A process's name; `undefined` when it has ended. The asynchronous `readFile` would allocate 64 KiB for each read of a file of proc(5). */
  #nameOf(pid: string): string | undefined {
    try {
      return readFileSync(`${this.#processes}/${pid}/comm`, 'utf8').trim();
    } catch {
      return undefined;
    }
  }

  async #networkOf(pid: string): Promise<string | undefined> {
    return readlink(`${this.#processes}/${pid}/ns/net`).catch(() => undefined);
  }
}
