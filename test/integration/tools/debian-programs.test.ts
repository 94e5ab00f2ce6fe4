// An image has only files of its packages, whatever the machine that makes it has in their places.
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DebianPrograms } from '../../../tools/debian-programs.ts';

describe('programs of unpacked packages', () => {
  it('are found through absolute links within the packages, not on this machine', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'subnetes-debian-'));
    try {
      const tree = join(folder, 'tree');
      for (const name of ['bin', 'lib64']) await mkdir(join(tree, name), { recursive: true });
      // An empty archive, which readelf takes.
      await writeFile(join(tree, 'bin/env'), '!<arch>\n');
      await symlink('env', join(tree, 'bin/sh'));
      await symlink('/bin/sh', join(tree, 'lib64/loader'));
      await new DebianPrograms(tree, 'amd64').copyPrograms(join(folder, 'image'), ['usr/lib64/loader']);
      assert.equal(await readFile(join(folder, 'image/usr/lib64/loader'), 'latin1'), '!<arch>\n');
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
