// Flows that never pause and never change their source port: see steady.py.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';
import { eventually } from './traffic.ts';

const python = ['/usr/bin/python3', '-u', fileURLToPath(new URL('steady.py', import.meta.url))];
let nextPort = 700;

/** Answers over TCP and UDP with the name and the client's address. */
export const serveSteady = (manifest: BedLedger, netns: string, name: string, port: number): Promise<Daemon> =>
  Daemon.start({
    name: `steady-${name}`,
    manifest,
    netns,
    command: [...python, 'serve', name, String(port)],
    ready: { kind: 'line', pattern: /ready/ },
  });

/** One flow. */
export class SteadyFlow {
  readonly title: string;
  /** The latest answer, or `nothing` after a time-out or reset. */
  answer = '';
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;

  constructor(netns: string, protocol: 'udp' | 'tcp' | 'ping', address: string, port = 0) {
    this.title = `${protocol} from ${netns} to ${address} ${port}`;
    const command =
      protocol === 'ping'
        ? ['ping', '-n', '-i', '0.3', address]
        : [...python, protocol, address, String(port), String(nextPort++)];
    const child = spawn('ip', ['netns', 'exec', netns, ...command], { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#closed = once(child, 'close');
    this.#child = child;
    createInterface(child.stdout).on('line', (answer) => Object.assign(this, { answer }));
  }

  async stop(): Promise<void> {
    this.#child.kill();
    await this.#closed;
  }
}

/** Waits until the latest answer of each flow is right. */
export async function untilAnswered(flows: readonly SteadyFlow[], isRight: (answer: string) => boolean): Promise<void> {
  const wrong = () => flows.filter(({ answer }) => !isRight(answer)).map(({ title, answer }) => `${title}: ${answer}`);
  await eventually('all flows have the right answer', 20, async () => wrong().length === 0).catch((cause) => {
    throw new Error(wrong().join('\n'), { cause });
  });
}
