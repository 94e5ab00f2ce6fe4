// The sources of the Debian packages in a release's images. The GPL and the LGPL ask for them, and Debian's mirrors delete old ones.
import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../command.ts';
import { neutralTar } from '../image-archive.ts';
import { lockPath } from '../lock/lock-file.ts';
import { ovnRecipe } from '../ovn-source/build.ts';

/** Packs the files of source packages into the folder `sources` of an archive, with the lock and the script that compiles OVN. */
export async function writeSources(file: string, sources: readonly string[]): Promise<void> {
  const recipes = [fileURLToPath(lockPath), ...ovnRecipe];
  const work = await mkdtemp(join(tmpdir(), 'subnetes-sources-'));
  try {
    await mkdir(join(work, 'sources'));
    for (const path of new Set([...sources, ...recipes])) await symlink(path, join(work, 'sources', basename(path)));
    const options = [...neutralTar, '--mode=u+rw,go=rX', '--dereference'];
    await run('tar', ['-C', work, ...options, '-cf', resolve(file), 'sources'], { timeout: 600_000 });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
