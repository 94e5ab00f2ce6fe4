// Who answers, and whose address it sees. One process in each network namespace is server and client, so a thousand questions take seconds.
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { inCgroups } from '../bed/cgroups.ts';

/** One question. */
export type Question =
  /** With `text`, `address` is a DNS server, and the question goes to what it answers for that name. The answer is `name|source`. */
  | { readonly how: 'TCP' | 'UDP'; readonly address: string; readonly port: number; readonly text?: string }
  /** Asks a DNS server for a name. The answer is an address of the server's family. */
  | { readonly how: 'resolve'; readonly address: string; readonly text: string }
  /** Sends a text to a multicast group, or joins the group for good and waits for the text. Hearing answers `name|source`. */
  | { readonly how: 'send' | 'hear'; readonly address: string; readonly text: string };

const program = fileURLToPath(new URL('witness.py', import.meta.url));

/** A process in a network namespace that serves ports and asks for those of others. */
export class Witness {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #ended: Promise<unknown>;
  readonly #waiting = new Map<number, (answer: string | undefined) => void>();
  #next = 1;

  private constructor(command: readonly string[]) {
    this.#child = spawn(command[0]!, command.slice(1), { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#ended = once(this.#child, 'exit');
    createInterface(this.#child.stdout).on('line', (line) => {
      const { id, answer } = JSON.parse(line) as { readonly id: number; readonly answer?: string | null };
      this.#waiting.get(id)?.(answer ?? undefined);
      this.#waiting.delete(id);
    });
  }

  /** Starts one; when this resolves, its ports are served. */
  static async start(netns: string, name: string, ports: readonly number[], cgroup?: string): Promise<Witness> {
    const command = ['ip', 'netns', 'exec', netns, '/usr/bin/python3', '-S', program, name, ...ports.map(String)];
    const witness = new Witness(cgroup === undefined ? command : inCgroups([cgroup], command));
    await Promise.race([
      new Promise((resolve) => witness.#waiting.set(0, resolve)),
      witness.#ended.then(() => Promise.reject(new Error(`the witness in ${netns} ended`))),
    ]);
    return witness;
  }

  /** The answer; undefined if none comes within some seconds. Datagrams are repeated. */
  ask(question: Question, seconds: number): Promise<string | undefined> {
    const id = this.#next++;
    this.#child.stdin.write(`${JSON.stringify({ id, seconds, question })}\n`);
    return new Promise((resolve) => this.#waiting.set(id, resolve));
  }

  /** Ends it. */
  async stop(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#ended;
  }
}
