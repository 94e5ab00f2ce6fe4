/** Checks that the runtime will find our executable. A wrong folder can have the other plugin's executables too, for example from a package. */
import { existsSync } from 'node:fs';
import { stat, statfs } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pluginName } from '../pods/plugin.ts';

/** The sockets of containerd: its own default, that of k3s and RKE2, that of k0s, and that of MicroK8s. */
const sockets = [
  '/run/containerd/containerd.sock',
  '/run/k3s/containerd/containerd.sock',
  '/run/k0s/containerd.sock',
  '/var/snap/microk8s/common/run/containerd.sock',
];

/** `f_type` of a file system in memory (statfs(2)). */
const TMPFS_MAGIC = 0x01021994;

/** Where the agent has put its files. */
export interface PluginFolders {
  readonly confFolder: string;
  readonly binFolder: string;
  /** Where the agent sees the node's root file system. */
  readonly root: string;
  readonly runtime: string;
}

/** Why a drop-in would stop new pods, now or after a reboot; `undefined` if nothing shows that. */
export async function pluginFolderProblem(folders: PluginFolders): Promise<string | undefined> {
  const { confFolder, binFolder, root, runtime } = folders;
  const [conf, bin] = await Promise.all([statfs(confFolder), statfs(binFolder)]);
  if (bin.type === TMPFS_MAGIC && conf.type !== TMPFS_MAGIC)
    return `a reboot empties ${binFolder} but not ${confFolder}. Name a folder of CNI plugins that is on disk with --cni-bin-dir.`;
  if (!runtime.startsWith('containerd:')) return undefined;
  for (const socket of sockets.map((path) => join(root, path)).filter((path) => existsSync(path))) {
    const { cniFoldersOf } = await import('./containerd-client.ts');
    const { PluginConfDir: used, PluginDirs: searched } = await cniFoldersOf(socket);
    if (!used || !searched) continue;
    if (resolve(used) !== confFolder && !(await isSameFolder(join(root, used), confFolder))) continue;
    if (!searched.some((each) => resolve(each) === resolve(binFolder) || existsSync(join(root, each, pluginName))))
      return `containerd looks for CNI plugins in ${searched.join(' and ')}, and not in ${binFolder}. Name its folder with --cni-bin-dir.`;
  }
  return undefined;
}

async function isSameFolder(one: string, other: string): Promise<boolean> {
  const [a, b] = await Promise.all([stat(one).catch(() => undefined), stat(other)]);
  return a?.dev === b.dev && a.ino === b.ino;
}
