// Fills the working directory of compile.sh.
import { copyFile, mkdir, readFile, symlink } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { run } from '../command.ts';
import type { FetchedSet } from '../lock/debian.ts';
import type { UpstreamPackage } from '../lock/lock-file.ts';
import { installPackages } from '../packages.ts';

/** Unpacks each source into the folder of its name. A source package gets Debian's patches. */
export async function unpackSources(
  { packages, files }: FetchedSet,
  work: string,
  log: (line: string) => void,
): Promise<void> {
  for (const file of files) await copyFile(file, join(work, basename(file)));
  for (const source of packages) {
    if (source.archive === 'upstream') await unpackRelease(source, work);
    else {
      await installPackages(log, ['dpkg-dev']);
      const description = source.files.map(({ path }) => basename(path)).filter((name) => name.endsWith('.dsc'));
      await run('dpkg-source', ['--extract', ...description, source.name], { cwd: work, timeout: 300_000 });
    }
  }
}

/** OVN's archives lack the submodule `ovs`. The build does not need it, because compile.sh names the other source instead. */
async function unpackRelease({ name, version, url, files }: UpstreamPackage, work: string): Promise<void> {
  await mkdir(join(work, name));
  const options = ['--strip-components=1', '--no-same-owner', '--no-same-permissions', '--directory', name];
  await run('tar', ['--extract', ...options, '--file', files[0].path], { cwd: work, timeout: 300_000 });
  // The SBOM and the images name the version of the lock.
  const configure = await readFile(join(work, name, 'configure.ac'), 'utf8').catch(() => '');
  const found = /^AC_INIT\(\[?([\w-]+)\]?, *\[?([\w.]+)/m.exec(configure)?.slice(1).join(' ');
  if (found !== `${name} ${version}`)
    throw new Error(
      `${url} has ${found ?? 'no configure.ac in its top folder'}, not ${name} ${version}; correct tools/lock/wanted.ts and run "make lock"`,
    );
}

export async function unpackSysroot({ files }: FetchedSet, work: string): Promise<void> {
  for (const file of files) await run('dpkg-deb', ['--extract', file, join(work, 'sysroot')]);
  for (const folder of ['lib', 'lib64']) await symlink(`usr/${folder}`, join(work, 'sysroot', folder));
}
