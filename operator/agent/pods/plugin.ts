/**
 * Copies the CNI plugin to the folder where the node's container runtime looks for it. The runtime may be running the old one, so the new file is
 * written beside it and renamed.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, copyFile, mkdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';

/** Name of the plugin: the `type` in the network configuration. */
export const pluginName = 'subnetes';

/**
 * Where Debian's containerd 1 looks when no folder is configured. On such a node it exists, because the runtime needs the plugin `loopback` there.
 * The agent's pod sees it through process 1 of the node.
 */
const debianFolder = '/proc/1/root/usr/lib/cni';

/**
 * Installs the plugin, unless the same is there already.
 * @param source path of the plugin that comes with the agent
 * @param folder where the runtime looks; it is created when it is missing
 * @param debian the plugin goes there as well if this folder exists
 * @returns whether it was written
 */
export async function installPlugin(source: string, folder: string, debian = debianFolder): Promise<boolean> {
  const written = await copyPlugin(source, folder);
  // Both may be the same folder.
  return (existsSync(debian) && (await copyPlugin(source, debian))) || written;
}

/** Removes the plugin from the folders of {@link installPlugin}. */
export async function removePlugin(folder: string, debian = debianFolder): Promise<void> {
  await rm(join(folder, pluginName), { force: true });
  // Process 1 may forbid to look into its folders; then the plugin was never there.
  if (existsSync(debian)) await rm(join(debian, pluginName), { force: true });
}

async function copyPlugin(source: string, folder: string): Promise<boolean> {
  const place = join(folder, pluginName);
  const [present, wanted] = await Promise.all([readFile(place).catch(() => undefined), readFile(source)]);
  if (present?.equals(wanted)) {
    await chmod(place, 0o755);
    return false;
  }
  await mkdir(folder, { recursive: true });
  // Runtimes ignore this name: no configuration names a plugin with a leading dot.
  const temporary = join(folder, `.${pluginName}.${randomBytes(6).toString('hex')}`);
  try {
    await copyFile(source, temporary);
    await chmod(temporary, 0o755);
    await rename(temporary, place);
  } finally {
    await rm(temporary, { force: true });
  }
  return true;
}
