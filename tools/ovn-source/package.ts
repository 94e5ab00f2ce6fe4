// Describes compiled programs as a Debian package does, so that images and the SBOM can list them.
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../command.ts';
import { type Architecture, controlFolder } from '../debian-programs.ts';
import { docFolder, filesIn } from '../image-packages.ts';
import type { LockedPackage, UpstreamPackage } from '../lock/lock-file.ts';
import { debianSets } from '../lock/wanted.ts';

/**
 * Adds the compiled files of a source to the unpacked packages in `tree`.
 * @param folders each has a folder with the source's name
 */
export async function addPackage(
  locked: LockedPackage,
  folders: { readonly compiled: string; readonly sources: string },
  architecture: Architecture,
  tree: string,
): Promise<void> {
  const { name, version } = locked;
  const [files, source] = [join(folders.compiled, name), join(folders.sources, name)];
  const [control, doc] = [join(tree, controlFolder, name), join(tree, docFolder, name)];
  for (const folder of [control, doc]) await mkdir(folder, { recursive: true });
  await run('cp', ['--archive', '--link', `${files}/.`, tree]);
  await copyFile(join(source, 'NOTICE'), join(doc, 'NOTICE'));
  if (locked.archive === 'upstream') await writeFile(join(doc, 'copyright'), await copyrightOf(locked, source));
  else await copyFile(join(source, 'debian/copyright'), join(doc, 'copyright'));
  const sums = await run('find', ['usr', '-type', 'f', '-exec', 'md5sum', '{}', '+'], { cwd: files });
  await writeFile(join(control, 'md5sums'), sums.stdout);
  const fields = [
    `Package: ${name}`,
    `Source: ${name} (${version})`,
    `Version: ${version}+subnetes`,
    `Architecture: ${architecture}`,
    'Maintainer: Subnetes',
    `Description: programs of ${name}, compiled for Debian stable`,
    `Suite: ${debianSets['ovn-sysroot'].suite}`,
    ...(locked.archive === 'upstream'
      ? [`Upstream-Version: ${version}`, `Upstream-Url: ${locked.url}`, `Upstream-Sha256: ${locked.files[0].sha256}`]
      : []),
  ];
  await writeFile(join(control, 'control'), `${fields.join('\n')}\n`);
}

/** Both projects have the Apache licence. A few files have others, which ask that their notices accompany the programs. */
async function copyrightOf({ name, version, url }: UpstreamPackage, source: string): Promise<string> {
  const sections = [
    `${name} ${version} was compiled from ${url}, with the patches of Subnetes.`,
    'Its licence is in /usr/share/common-licenses/Apache-2.0, except for the files that are named below.',
  ];
  for (const path of await filesIn(source)) {
    if (!/\.[ch]$/.test(path)) continue;
    const notice = /^(\s*\/\*[\s\S]*?\*\/)+/.exec(await readFile(join(source, path), 'utf8'))?.[0] ?? '';
    if (/copyright/i.test(notice) && !notice.includes('Apache License'))
      sections.push(`===== ${path} =====\n\n${notice.trim()}`);
  }
  return `${sections.join('\n\n')}\n`;
}
