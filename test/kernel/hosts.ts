// One process of loads.py that is server and client in all network namespaces, because an emulated guest needs seconds to start Python.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Probe } from '../support/packets/blocked.ts';
import { eventually } from '../support/packets/traffic.ts';
import { assertCarries, python, script } from './loads.ts';

/** A pod, a node or a host outside. */
export interface Host {
  readonly name: string;
  readonly netns: string;
}

export const protocols = ['TCP', 'UDP', 'SCTP'] as const;

interface Reply {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: string;
}

/** The process. Its answers have the form `SERVER CLIENT_ADDRESS`. */
export class Hosts {
  readonly #child = spawn(python, [...script, 'hosts'], { stdio: ['pipe', 'pipe', 'inherit'] });
  readonly #waiting = new Map<number, (reply: Reply) => void>();
  #next = 0;

  constructor() {
    createInterface(this.#child.stdout).on('line', (line) => {
      const reply = JSON.parse(line) as Reply;
      this.#waiting.get(reply.id)?.(reply);
      this.#waiting.delete(reply.id);
    });
  }

  /** Serves a port in all three protocols. With `sctpAddresses`, SCTP has one socket for each. */
  async serve({ name, netns }: Host, port: number, sctpAddresses: readonly string[] = []): Promise<void> {
    await this.#call(netns, 'serve', port, sctpAddresses, name);
  }

  /** Asks from a new socket each time. */
  probe({ netns }: Host, address: string, port: number, protocol: (typeof protocols)[number] = 'TCP'): Probe {
    return (seconds) => this.#call(netns, 'who', address, port, protocol, seconds, null);
  }

  /** Asks from one UDP socket, so that all questions have one connection tracking entry. */
  flow({ netns }: Host, address: string, port: number): Probe {
    const flow = `flow ${this.#next++}`;
    return (seconds) => this.#call(netns, 'who', address, port, 'UDP', seconds, flow);
  }

  /** Waits until, at each address and in each protocol, `server` answers and sees the client with the source of the same index. */
  untilSeen(client: Host, addresses: readonly string[], port: number, server: Host, sources: readonly string[]) {
    assert.equal(addresses.length, 2);
    return untilAnswers(
      addresses.flatMap((address) => protocols.map((protocol) => this.probe(client, address, port, protocol))),
      sources.flatMap((source) => protocols.map(() => `${server.name} ${source}`)),
    );
  }

  /** As {@link assertCarries}. */
  assertCarries({ netns }: Host, addresses: readonly string[], to: number): Promise<void> {
    return assertCarries(netns, addresses, to, async (from, address, port, loads) => {
      const failed = await this.#call<Record<string, string>>(from, 'ask', address, port, loads);
      return Object.entries(failed ?? {}).map(([load, problem]) => `${address} ${load} ${problem}`);
    });
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }

  async #call<T>(netns: string, job: string, ...args: readonly unknown[]): Promise<T | undefined> {
    const id = this.#next++;
    this.#child.stdin.write(`${JSON.stringify([id, netns, job, args])}\n`);
    const { result, error } = await new Promise<Reply>((resolve) => this.#waiting.set(id, resolve));
    if (error !== undefined) throw new Error(`${job} in ${netns}: ${error}`);
    return (result ?? undefined) as T | undefined;
  }
}

/** Keeps asking all probes, until each answer is the one of the same index, or matches it. */
export async function untilAnswers(probes: readonly Probe[], wanted: readonly (string | RegExp)[]): Promise<void> {
  let answers: readonly (string | undefined)[] = [];
  const isRight = (each: string | RegExp, answer = ''): boolean =>
    typeof each === 'string' ? each === answer : each.test(answer);
  await eventually('the answers are right', 20, async () => {
    answers = await Promise.all(probes.map((probe) => probe(2)));
    return wanted.every((each, index) => isRight(each, answers[index]));
  }).catch((error: unknown) => assert.fail(`${error}\nwanted: ${wanted.join(', ')}\ngot: ${answers.join(', ')}`));
}
