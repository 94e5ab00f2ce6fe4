// Requests that each come from a new socket: see new-sockets.py.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';

const python = ['/usr/bin/python3', fileURLToPath(new URL('new-sockets.py', import.meta.url))];

/** Answers over TCP and UDP with the name. */
export const serveName = (manifest: BedLedger, netns: string, name: string, port: number): Promise<Daemon> =>
  Daemon.start({
    name: `name-${name}`,
    manifest,
    netns,
    command: [...python, 'serve', name, String(port)],
    ready: { kind: 'line', pattern: /listening/ },
  });

/** A client that sends one request after the other. */
export class Requests {
  readonly title: string;
  readonly protocol: 'tcp' | 'udp';
  /** The server's name for each request, or `lost`. */
  readonly answers: string[] = [];
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;

  constructor(netns: string, protocol: 'tcp' | 'udp', address: string, port: number) {
    this.title = `${protocol} to ${address} port ${port}`;
    this.protocol = protocol;
    const child = spawn('ip', ['netns', 'exec', netns, ...python, protocol, address, String(port)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    this.#closed = once(child, 'close');
    this.#child = child;
    createInterface(child.stdout).on('line', (answer) => this.answers.push(answer));
  }

  /** The lost requests. For UDP, one that was on its way while the endpoint changed does not count. */
  get lostBetweenSwitches(): number {
    const { protocol, answers } = this;
    const wasUnderWay = (index: number) =>
      protocol === 'udp' && answers[index - 1] !== answers[index + 1] && answers[index - 1] !== 'lost';
    return answers.filter((answer, index) => answer === 'lost' && !wasUnderWay(index)).length;
  }

  async stop(): Promise<void> {
    this.#child.kill();
    await this.#closed;
  }
}
