// What an eavesdropper on the switch between the nodes sees.
import assert from 'node:assert/strict';
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { inNetns, searchPath } from '../../../tools/command.ts';
import type { Bed } from '../bed/bed.ts';

/** The payload that tests send, as `ping -p` takes it. */
export const marker = Buffer.from('secret of a pod!').toString('hex');

/** Numbers of packets. All but `marked` count only those from one node's address to another's. */
export interface Seen {
  /** Those of WireGuard. */
  readonly encrypted: number;
  /** All others except neighbour discovery, by protocol and port. */
  readonly clear: Readonly<Record<string, number>>;
  readonly fragments: number;
  /** Frames with the marker. */
  readonly marked: number;
}

/** A running capture. */
export class Wire {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;

  private constructor(child: ChildProcessByStdio<Writable, Readable, null>) {
    this.#child = child;
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  }

  /** When this resolves, no later frame is missed. @param servers the addresses of nodes that are guests */
  static async start({ underlay, nodes }: Bed, servers: readonly string[] = []): Promise<Wire> {
    const program = ['/usr/bin/python3', '-S', fileURLToPath(new URL('wire.py', import.meta.url)), marker];
    const addresses = [...nodes.flatMap(({ address }) => Object.values(address)), ...servers];
    const [file, ...args] = inNetns(underlay, [...program, ...addresses]);
    const wire = new Wire(spawn(file, args, { env: { PATH: searchPath }, stdio: ['pipe', 'pipe', 'inherit'] }));
    assert.equal((await wire.#lines.next()).value, 'ready');
    return wire;
  }

  /** What has passed since the last call. */
  async take(): Promise<Seen> {
    this.#child.stdin.write('\n');
    const { missed, ...seen } = JSON.parse((await this.#lines.next()).value) as Seen & { missed: number };
    assert.equal(missed, 0, 'frames that the capture missed');
    return seen;
  }

  /** Proves that WireGuard has carried packets since the last call, and that nothing else has passed between the nodes. */
  async assertOnlyEncrypted(): Promise<Seen> {
    const seen = await this.take();
    assert.deepEqual({ clear: seen.clear, marked: seen.marked }, { clear: {}, marked: 0 }, 'clear packets');
    assert.ok(seen.encrypted > 0, 'no packet of WireGuard was captured');
    return seen;
  }

  stop(): void {
    this.#child.stdin.end();
  }
}
