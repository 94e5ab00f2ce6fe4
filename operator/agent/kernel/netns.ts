/** One network namespace during one pass of the reconciler: drivers run their programs in it, and share one reading of its links and routes. */
import type { SeenNetwork } from '../../../src/kernel/link-diff.ts';
import { networkOf } from '../../../src/kernel/listings.ts';
import { type CommandOptions, runCommand } from '../host/command.ts';
import { readListing } from './drivers/route-reading.ts';

/** A network namespace. */
export class NetnsRunner {
  /** Its file; `undefined` for the node's own namespace. */
  readonly path: string | undefined;
  /** The node's own namespace. */
  readonly node: NetnsRunner;
  /** Whether this pass has created it. Drivers then know what it has without reading, while a pod waits. */
  isNew = false;
  #network: Promise<SeenNetwork> | undefined;

  constructor(path?: string, node?: NetnsRunner) {
    this.path = path;
    this.node = path === undefined ? this : (node ?? new NetnsRunner());
  }

  /** Runs a program there. @throws {CommandError} */
  run(program: string, args: readonly string[], options?: CommandOptions): Promise<string> {
    if (this.path === undefined) return runCommand(program, args, options);
    return runCommand('nsenter', [`--net=${this.path}`, program, ...args], options);
  }

  /** Its links and routes, as they were when the first driver asked. */
  network(): Promise<SeenNetwork> {
    this.#network ??= this.#read();
    return this.#network;
  }

  /** The same, but only if a driver has read them. */
  async networkIfRead(): Promise<SeenNetwork | undefined> {
    return this.#network?.catch(() => undefined);
  }

  /** To be called when interfaces were created or deleted. */
  forget(): void {
    this.#network = undefined;
  }

  async #read(): Promise<SeenNetwork> {
    return networkOf(await readListing(this));
  }
}
