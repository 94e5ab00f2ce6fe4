/** Our files in the container runtime's configuration folder, which belongs to another network plugin. That plugin's files are only read. */
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, rmdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { type CniFile, parseCniFile } from '../../../src/node/pods/drop-in.ts';
import { syncFolder } from '../../process/state-folder.ts';
import { removeFile, replaceFile } from '../host/replace-file.ts';
import { ignoreMissing } from '../host/sysctl.ts';
import { pluginName } from '../pods/plugin.ts';

/** The name of the drop-in, in the folder that is named after the other plugin's network. */
export const dropInName = '90-subnetes.conf';

/** The names in a folder, sorted; none if the folder is missing. */
export const namesIn = async (folder: string): Promise<readonly string[]> =>
  ((await readdir(folder).catch(ignoreMissing)) ?? []).sort();

/** One configuration folder. */
export class ConfFolder {
  readonly path: string;
  /** Has an empty file for each marked namespace. It is on disk, so that selected pods also wait after a reboot without the agent. */
  readonly marks: string;
  /** An earlier process may have ended between a change and the reload. */
  #needsReload = true;

  constructor(path: string) {
    this.path = resolve(path);
    this.marks = join(this.path, 'subnetes.d');
  }

  /** The files that a runtime reads, in its order. */
  async files(): Promise<readonly CniFile[]> {
    const files: CniFile[] = [];
    for (const name of await namesIn(this.path)) {
      if (!/\.(conf|conflist|json)$/.test(name)) continue;
      const file = parseCniFile(name, await readFile(join(this.path, name), 'utf8').catch(() => ''));
      if (file) files.push(file);
    }
    return files;
  }

  /** The networks that have our drop-in. */
  async networks(): Promise<readonly string[]> {
    return (await namesIn(this.path)).filter((name) => existsSync(join(this.path, name, dropInName)));
  }

  async setMarks(namespaces: readonly string[]): Promise<void> {
    if (await mkdir(this.marks, { recursive: true })) await syncFolder(this.path);
    const stale = new Set(await namesIn(this.marks));
    const missing = namespaces.filter((name) => !stale.delete(name));
    for (const name of stale) await rm(join(this.marks, name), { force: true, recursive: true });
    for (const name of missing) await writeFile(join(this.marks, name), '');
    if (stale.size + missing.length > 0) await syncFolder(this.marks);
  }

  /** Writes the drop-ins that are missing or differ. */
  async writeDropIns(networks: readonly string[], agent: { socket: string; node: string }): Promise<void> {
    const text = `${JSON.stringify({ type: pluginName, ...agent, marks: this.marks }, undefined, 2)}\n`;
    try {
      for (const network of networks) {
        const file = join(this.path, network, dropInName);
        if ((await readFile(file, 'utf8').catch(ignoreMissing)) === text) continue;
        await replaceFile(file, text, 0o644);
        this.#needsReload = true;
      }
    } finally {
      await this.#reload();
    }
  }

  /** Removes the drop-ins of all networks except these. */
  async removeDropIns(kept: readonly string[] = []): Promise<void> {
    for (const network of await this.networks()) {
      if (kept.includes(network)) continue;
      const folder = join(this.path, network);
      this.#needsReload = true;
      await removeFile(join(folder, dropInName));
      // After a power cut, the drop-in must not come back without the executable.
      await syncFolder(folder).catch(ignoreMissing);
      if ((await namesIn(folder)).length === 0) await rmdir(folder).catch(ignoreMissing);
    }
    await this.#reload();
  }

  /** Runtimes watch only the folder itself. containerd reloads when a file is removed there, and CRI-O when one is created. An empty file needs no space. */
  async #reload(): Promise<void> {
    if (!this.#needsReload) return;
    const file = join(this.path, '.subnetes-reload');
    await writeFile(file, '').catch(ignoreMissing);
    await rm(file, { force: true });
    this.#needsReload = false;
  }
}
