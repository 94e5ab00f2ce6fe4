// A UDP connection over IPv4 with 100 numbered packets a second. Unlike TCP it shows each packet that is lost.
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { inNetns, searchPath } from '../../../tools/command.ts';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';
import { eventually } from './traffic.ts';

const program = ['/usr/bin/python3', '-S', fileURLToPath(new URL('stream.py', import.meta.url))];

/** A running stream. */
export class Stream {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: string[] = [];

  private constructor(child: ChildProcessWithoutNullStreams) {
    this.#child = child;
    createInterface({ input: child.stdout }).on('line', (line) => this.#lines.push(line));
    child.stderr.on('data', (text: Buffer) => process.stderr.write(text));
  }

  /** Starts the other end, which ends with its bed. */
  static serve(manifest: BedLedger, netns: string, port: number): Promise<Daemon> {
    const command = [...program, 'serve', String(port)];
    return Daemon.start({
      name: `stream-${netns}`,
      manifest,
      netns,
      command,
      ready: { kind: 'line', pattern: /ready/ },
    });
  }

  /** Resolves when answers come. */
  static async start(netns: string, address: string, port: number): Promise<Stream> {
    const [file, ...args] = inNetns(netns, [...program, 'send', address, String(port)]);
    const stream = new Stream(spawn(file, args, { env: { PATH: searchPath } }));
    await stream.goesOn();
    return stream;
  }

  /** Waits for a hundred more answers, at least. */
  async goesOn(): Promise<void> {
    const enough = this.#lines.length + 2;
    await eventually('the stream is answered', 30, async () => this.#lines.length >= enough);
  }

  /** Ends it, and returns the numbers of the packets that were not answered. */
  async stop(): Promise<readonly number[]> {
    this.#child.stdin.end();
    return JSON.parse(
      await eventually('the stream ends', 30, async () => this.#lines.find((line) => line.startsWith('['))),
    );
  }
}
