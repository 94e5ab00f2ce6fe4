/** Network namespaces. Each is kept by a mount in the node's own mount namespace, so that it outlives the agent and its pod. */

import { type FSWatcher, statfsSync, watch } from 'node:fs';
import { readdir, readlink, rm, statfs, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { Netns } from '../../../../src/kernel/objects.ts';
import { CommandError, runCommand } from '../../host/command.ts';
import { nsfsMagic } from '../../host/pod-netns.ts';
import { type Driver, refusal, type Step } from '../driver.ts';
import type { NetnsRunner } from '../netns.ts';

const folder = '/run/netns';

/** The process that started the agent: the container runtime's or the service manager's, which are in the node's mount namespace. */
const keeper = (): string => String(process.ppid || 1);

/** Several nodes can share a folder, when they are containers: the number of the node's own namespace tells them apart. */
const prefixOfNode = async (): Promise<string> =>
  `subnetes-${/[0-9]+/.exec(await readlink('/proc/self/ns/net'))?.[0] ?? ''}-`;

/** The file of a namespace. It may not exist. */
export const netnsPath = async (name: string): Promise<string> => join(folder, `${await prefixOfNode()}${name}`);

/** The driver of namespaces. */
export class NetnsDriver implements Driver<Netns> {
  readonly kinds = ['Netns'] as const;
  readonly creates = true;
  #prefix = '';
  #onDoubt: (() => void) | undefined;
  /** An open file keeps a namespace alive without its file, and so with its interfaces: only the folder shows a deletion. */
  #watcher: FSWatcher | undefined;

  /** The folder does not show that a file was only unmounted. */
  poll(wanted: readonly Netns[]): boolean {
    try {
      return wanted.some(({ name }) => statfsSync(join(folder, `${this.#prefix}${name}`)).type !== nsfsMagic);
    } catch {
      return true;
    }
  }

  start(onDoubt: () => void): void {
    this.#onDoubt = onDoubt;
  }

  stop(): void {
    this.#watcher?.close();
  }

  async plan(_node: NetnsRunner, wanted: readonly Netns[]): Promise<readonly Step[]> {
    const prefix = await prefixOfNode();
    this.#prefix = prefix;
    if (wanted.length > 0) this.#watch(prefix);
    const files = new Set((await readdir(folder).catch(() => [])).filter((file) => file.startsWith(prefix)));
    const steps: Step[] = [];
    for (const object of wanted) {
      const path = join(folder, `${prefix}${object.name}`);
      const exists = files.delete(basename(path));
      // An agent that was killed may have left the file without its mount.
      if (exists && (await statfs(path).catch(() => undefined))?.type === nsfsMagic) continue;
      if (exists) steps.push({ object, text: `remove ${path}`, run: () => remove(path) });
      steps.push({ object, text: `create ${path}`, run: () => create(path) });
    }
    const unwanted = [...files].map((file) => join(folder, file));
    return [...unwanted.map((path) => ({ text: `remove ${path}`, run: () => remove(path) })), ...steps];
  }

  #watch(prefix: string): void {
    try {
      this.#watcher ??= watch(
        folder,
        { persistent: false },
        (_event, name) => name?.startsWith(prefix) && this.#onDoubt?.(),
      ).on('error', () => {});
    } catch (error) {
      refusal(error); // the first namespace brings the folder
    }
  }
}

/** Where the node's mount namespace can't be entered, the namespace ends with the agent. */
async function create(path: string): Promise<void> {
  try {
    await writeFile(path, '');
    // mount(8) changes to the node's mount namespace for the system call alone, so the node needs no program.
    await runCommand('unshare', ['--net', 'mount', '-N', keeper(), '--bind', '/proc/self/ns/net', path]);
  } catch (error) {
    refusal(error);
    await rm(path, { force: true });
    await runCommand('ip', ['netns', 'add', basename(path)]);
  }
}

/** Removes a namespace with its interfaces. */
async function remove(path: string): Promise<void> {
  await runCommand('umount', ['-N', keeper(), '-l', path]).catch((error: unknown) => {
    if (!(error instanceof CommandError)) throw error; // not mounted there
  });
  await runCommand('ip', ['netns', 'delete', basename(path)]).catch((error: unknown) => {
    if (!(error instanceof CommandError)) throw error; // gone already
  });
  await rm(path, { force: true });
}
