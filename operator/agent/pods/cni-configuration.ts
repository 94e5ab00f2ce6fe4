/**
 * Tells the node's container runtime that it can run pods: installs the CNI plugin, and writes the configuration that names it. A file that
 * another program deletes is written again. Plugins that it adds to the configuration stay, as Istio's does.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Log } from '../../../src/log.ts';
import { equal } from '../../../src/store/equal.ts';
import { Retrigger } from '../host/retrigger.ts';
import { type Chain, chainOf, conflistName, readConflist, writeConflist } from './conflist.ts';
import { installPlugin, missingPlugins } from './plugin.ts';
import type { Served } from './served.ts';

/** Milliseconds between two checks of the files. */
const POLL_MS = 3_000;

/** How a {@link CniConfiguration} is set up. */
export type CniConfigurationOptions = {
  /** Where the runtime reads its configuration. */
  readonly folder: string;
  readonly socket: string;
  /** Absent: the plugin is there already. */
  readonly plugin?: { readonly source: string; readonly folder: string } | undefined;
  readonly served: Served;
  /** Opens the socket again. */
  readonly listenAgain: () => Promise<void>;
  /** Called at first and after each change with what the chained plugins do. */
  readonly onChain?: (chain: Chain) => void;
  readonly log: Log;
};

/** The CNI configuration of the node. */
export class CniConfiguration {
  readonly #options: CniConfigurationOptions;
  readonly #due = new Retrigger(
    () => (this.#isWritten ? this.#restore() : this.#write()).then(() => this.#followChain()),
    {
      onError: (error) => this.#options.log.warn('cannot write the CNI configuration; retrying', { error }),
    },
  );
  #isWritten = false;
  #chain: Chain | undefined;
  #poll: NodeJS.Timeout | undefined;

  constructor(options: CniConfigurationOptions) {
    this.#options = options;
  }

  /** To be called when pods can be attached, as often as that is found. */
  offer(): void {
    if (!this.#isWritten) this.#due.raise();
  }

  async stop(): Promise<void> {
    await this.#due.stop();
    clearInterval(this.#poll);
  }

  async #write(): Promise<void> {
    const { folder, socket, plugin, served, log } = this.#options;
    // Installed before the configuration that names it.
    if (plugin && (await installPlugin(plugin.source, plugin.folder)))
      log.info('the CNI plugin was installed', { folder: plugin.folder });
    await writeConflist(folder, socket);
    await served.record();
    this.#isWritten = true;
    log.info('the node can run pods: the CNI configuration is in place', { folder });
    this.#poll = setInterval(() => this.#due.raise(), POLL_MS).unref();
  }

  /** Fits the list to the plugins that others have added or removed. A file that is no list stays, because somebody may be writing it. */
  async #followChain(): Promise<void> {
    const { folder, socket, onChain } = this.#options;
    const present = await readConflist(folder);
    if (!present) return;
    await writeConflist(folder, socket, present);
    const chain = chainOf(present);
    if (!equal(chain, this.#chain)) onChain?.(chain);
    this.#chain = chain;
  }

  #missing(): readonly string[] {
    const { folder, socket, plugin } = this.#options;
    const files = [socket, join(folder, conflistName)].filter((file) => !existsSync(file));
    return [...files, ...(plugin ? missingPlugins(plugin.folder) : [])];
  }

  async #restore(): Promise<void> {
    const { folder, socket, plugin, listenAgain, log } = this.#options;
    const files = this.#missing();
    if (files.length === 0) return;
    log.warn('another program deleted files of the CNI plugin; restoring them', { files });
    if (files.includes(socket)) await listenAgain();
    if (plugin) await installPlugin(plugin.source, plugin.folder);
    if (files.includes(join(folder, conflistName))) await writeConflist(folder, socket);
  }
}
