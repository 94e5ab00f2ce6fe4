/** kmod as the OVN image has it, in a root of its own: it reads the packed modules of the nodes' distributions. */
import assert from 'node:assert/strict';
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newInstallationOvnVersion } from '../../../../operator/install/ovn-versions.ts';
import { run } from '../../../../tools/command.ts';
import { fillOvnRoot } from '../../../../tools/ovn-image.ts';

describe('modprobe of the OVN image', function () {
  this.timeout(180_000);
  let root: string;

  before(async () => {
    root = await mkdtemp(join(tmpdir(), 'subnetes-ovn-image-'));
    await fillOvnRoot(root, undefined, undefined, newInstallationOvnVersion);
  });
  after(() => rm(root, { recursive: true, force: true }));

  it('reads a module that is packed with xz, as those of RHEL 9 are', async () => {
    const [info, module] = [join(root, 'info'), join(root, 'sample.ko')];
    await writeFile(info, 'license=GPL\0');
    await run('objcopy', ['-I', 'binary', '-O', 'elf64-little', '--rename-section', '.data=.modinfo', info, module]);
    await run('xz', [module]);
    await symlink('kmod', join(root, 'usr/bin/modinfo'));
    const { stdout } = await run('chroot', [root, '/usr/bin/modinfo', '--field', 'license', '/sample.ko.xz']);
    assert.equal(stdout.trim(), 'GPL');
  });
});
