// Node.js for container images, in the locked version.
import { chmod, copyFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { cachePath, madeOnce } from './cached-folder.ts';
import { run } from './command.ts';
import { type Architecture, ownArchitecture, tuples } from './debian-programs.ts';
import { readLock } from './lock/lock-file.ts';
import { downloadNpm } from './lock/node.ts';
import { imageNode } from './lock/wanted.ts';
import { installPackages } from './packages.ts';

/** Its path within an image. */
export const nodeInImage = 'usr/bin/node';

/** The release in the images. */
export const imageNodeVersion: string = readLock().npm[imageNode.packages.amd64]!.version;

/** Finds or downloads the executable; it stays in the user's cache folder. */
export async function nodeBinary(architecture: Architecture, log: (line: string) => void = () => {}): Promise<string> {
  const folder = await madeOnce(cachePath('node', `${imageNodeVersion}-${architecture}`), async (result, work) => {
    log(`Node.js ${imageNodeVersion}, ${architecture}: downloading it into the cache (once) …`);
    const name = imageNode.packages[architecture];
    const archive = await downloadNpm(name, readLock().npm[name]!, work);
    await run('tar', ['-C', result, '--strip-components=1', '-xzf', archive, 'package/bin/node', 'package/LICENSE']);
  });
  return join(folder, 'bin/node');
}

/** Copies Node.js and its licence into an image, and returns the path of the copied executable. */
export async function copyNode(root: string, architecture: Architecture, log: (line: string) => void): Promise<string> {
  const source = await nodeBinary(architecture, log);
  const [node, doc] = [join(root, nodeInImage), join(root, 'usr/share/doc/node')];
  const tuple = tuples[architecture];
  if (architecture !== ownArchitecture) await installPackages(log, [`binutils-${tuple.replace('_', '-')}`]);
  // Only debuggers read what this removes: the stack of a crash takes its names from the dynamic symbols.
  await run(`${tuple}-strip`, ['-o', node, source], { timeout: 120_000 });
  await chmod(node, 0o755);
  await mkdir(doc, { recursive: true });
  await copyFile(join(source, '../../LICENSE'), join(doc, 'LICENSE'));
  return node;
}
