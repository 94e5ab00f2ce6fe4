// `subnetes flows -o json` as a process of its own, and what it has printed so far.
import assert from 'node:assert/strict';
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Flow, FlowEvent } from '../../../src/model/flows/flow.ts';
import { eventually } from '../packets/traffic.ts';
import { distribution } from './distribution.ts';

/** A running command. */
export class FlowWatch {
  readonly flows: Flow[] = [];
  /** All other lines of its standard output. */
  readonly notes: (Exclude<FlowEvent, { type: 'flow' }> | { readonly type: 'watched' })[] = [];
  stderr = '';
  readonly #child: ChildProcessByStdio<null, Readable, Readable>;
  readonly #ended: Promise<unknown[]>;

  private constructor(kubeconfig: string, args: readonly string[]) {
    const command = [distribution('cli/subnetes.js'), 'flows', '-o', 'json', ...args];
    const env = { ...process.env, KUBECONFIG: kubeconfig };
    this.#child = spawn(process.execPath, command, { env, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#ended = once(this.#child, 'close');
    this.#child.stderr.on('data', (text) => {
      this.stderr += text;
    });
    createInterface(this.#child.stdout).on('line', (line) => {
      const value = JSON.parse(line);
      ('type' in value ? this.notes : this.flows).push(value);
    });
  }

  /** Resolves when all nodes report. */
  static async start(kubeconfig: string, ...args: readonly string[]): Promise<FlowWatch> {
    const watch = new FlowWatch(kubeconfig, args);
    try {
      const { silent } = await eventually('the command watches', 60, async () => {
        assert.equal(watch.#child.exitCode, null, watch.stderr);
        return watch.notes.find((note) => note.type === 'watching');
      });
      assert.deepEqual(silent, []);
      return watch;
    } catch (error) {
      await watch.stop();
      throw error;
    }
  }

  /** How many packets it has said were left out. */
  get leftOut(): number {
    return this.notes.reduce((sum, note) => sum + (note.type === 'leftOut' ? note.count : 0), 0);
  }

  /** Makes attempts until a wanted flow is printed: Open vSwitch may hold its old flows for a moment after a change. */
  async sees(what: string, attempt: () => Promise<unknown>, isWanted: (flow: Flow) => boolean): Promise<Flow> {
    const first = this.flows.length;
    const find = () => this.flows.slice(first).find((flow) => !flow.unconfirmed && isWanted(flow));
    return eventually(what, 30, async () => find() ?? (await attempt().then(find))).catch((error: unknown) =>
      assert.fail(`${error}\n${this.stderr}${JSON.stringify(this.flows.slice(first).slice(-4), undefined, 1)}`),
    );
  }

  /** Presses Ctrl+C, or sends another signal. Resolves with the exit code. */
  async stop(signal: NodeJS.Signals = 'SIGINT'): Promise<unknown> {
    if (!this.#child.killed) this.#child.kill(signal);
    return (await this.#ended)[0];
  }
}
