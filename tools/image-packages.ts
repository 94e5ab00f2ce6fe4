// Makes an image say what it holds of Debian: os-release, the list of its packages, and their licences. The list has one file for each
// package, as in "distroless" images, which is where scanners look when an image has no dpkg.
import { createHash } from 'node:crypto';
import { copyFile, cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { parseStanzas } from './debian-control.ts';
import { controlFolder } from './debian-programs.ts';

/** Within an image: has the control file of each package, and beside it NAME.md5sums with the files that the image has of it. */
export const statusFolder = 'var/lib/dpkg/status.d';

/** Within an image: has a folder with the licences of each entry of {@link statusFolder}, under the same name. */
export const docFolder = 'usr/share/doc';

interface Owner {
  readonly tree: string;
  readonly name: string;
  readonly suite: string;
  readonly control: string;
}

/** The paths of the regular files in a folder and below it, sorted. Links are not followed. */
export async function filesIn(root: string, folder: string = root): Promise<readonly string[]> {
  const found: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) found.push(...(await filesIn(root, path)));
    else if (entry.isFile()) found.push(relative(root, path));
  }
  return found.sort();
}

export const md5Of = (bytes: Uint8Array): string => createHash('md5').update(bytes).digest('hex');

/**
 * Lists the packages of which `root` has a file, wherever it is there.
 * @param trees unpacked packages. The first is the image's Debian release; packages of another have its name appended to their files.
 * @throws Error when such a package has no licence
 */
export async function listPackages(root: string, trees: readonly [string, ...string[]]): Promise<void> {
  const [base] = trees;
  for (const folder of ['etc', 'usr/lib'])
    await copyFile(join(base, 'usr/lib/os-release'), join(root, folder, 'os-release'));
  const common = 'usr/share/common-licenses';
  await rm(join(root, common), { recursive: true, force: true });
  await cp(join(base, common), join(root, common), { recursive: true, verbatimSymlinks: true });
  await rm(join(root, statusFolder), { recursive: true, force: true });
  await mkdir(join(root, statusFolder), { recursive: true });

  const owners = await ownersByChecksum(trees);
  const sums = new Map<Owner, string>();
  for (const path of await filesIn(root)) {
    if (path.startsWith(docFolder)) continue;
    const bytes = await readFile(join(root, path));
    const md5 = md5Of(bytes);
    const owner = owners.get(md5);
    if (owner !== undefined && bytes.length > 0) sums.set(owner, `${sums.get(owner) ?? ''}${md5}  ${path}\n`);
  }
  const baseSuite = [...owners.values()][0]?.suite;
  const entries = new Set<string>();
  for (const [owner, lines] of sums) {
    let entry = owner.suite === baseSuite ? owner.name : `${owner.name}_${owner.suite}`;
    // Sets that were locked on different days can have two versions of a package.
    if (entries.has(entry)) entry += `_${trees.indexOf(owner.tree)}`;
    entries.add(entry);
    await writeFile(join(root, statusFolder, entry), `${owner.control}Status: install ok installed\n`);
    await writeFile(join(root, statusFolder, `${entry}.md5sums`), lines);
    await copyLicences(owner, join(root, docFolder, entry));
  }
}

async function ownersByChecksum(trees: readonly string[]): Promise<ReadonlyMap<string, Owner>> {
  const owners = new Map<string, Owner>();
  for (const tree of trees) {
    for (const folder of (await readdir(join(tree, controlFolder))).sort()) {
      const read = (file: string): Promise<string> => readFile(join(tree, controlFolder, folder, file), 'utf8');
      const control = await read('control');
      const { Package: name = '', Suite: suite = '' } = parseStanzas(control)[0] ?? {};
      const owner = { tree, name, suite, control };
      // A package without files has no checksums.
      const sums = (await read('md5sums').catch(() => '')).match(/^\w{32}/gm) ?? [];
      for (const md5 of sums) if (!owners.has(md5)) owners.set(md5, owner);
    }
  }
  return owners;
}

async function copyLicences({ tree, name }: Owner, target: string): Promise<void> {
  const doc = join(tree, docFolder, name);
  const files = await readdir(doc).catch((): string[] => []);
  if (!files.includes('copyright'))
    throw new Error(`${name} has no copyright file; add the package that has it to its set in tools/lock/wanted.ts`);
  await mkdir(target, { recursive: true });
  for (const file of files) if (/^(copyright|NOTICE)/.test(file)) await copyFile(join(doc, file), join(target, file));
}
