// The disk of a server as people install one: Debian 13 with systemd, systemd-networkd, systemd-resolved and two firewalls, both switched off.
// It has nothing of Kubernetes, Open vSwitch or CNI.
import { cp, mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { cachedFolder } from '../../../tools/cached-folder.ts';
import { run } from '../../../tools/command.ts';
import type { GuestKernel } from '../../../tools/guest-kernel/build.ts';
import { debianPackages } from '../../../tools/lock/debian.ts';
import { debianSets } from '../../../tools/lock/wanted.ts';
import { installPackages } from '../../../tools/packages.ts';

const files: Readonly<Record<string, string>> = {
  'etc/fstab': '/dev/ubda / ext4 defaults 0 0\nhost /host hostfs ro 0 0\n',
  'etc/hostname': '',
  'etc/machine-id': '',
  'etc/systemd/network/10-nic.network': '[Match]\nName=vec0\n[Network]\nDHCP=ipv4\n[DHCPv4]\nClientIdentifier=mac\n',
  'etc/sysctl.d/90-strict.conf': ['all', 'default', '*'].map((name) => `net.ipv4.conf.${name}.rp_filter=1\n`).join(''),
  // Commands of the test arrive on a serial line, which no firewall and no fault of the network can cut. See server.ts.
  'etc/systemd/system/commands.service':
    '[Unit]\nAfter=local-fs.target\n[Service]\nExecStart=/bin/sh /etc/commands.sh\n',
  'etc/commands.sh': `LIBMOUNT_FORCE_MOUNT2=always mount -t hostfs -o "$(sed -E 's/.* JOB=([^ ]+).*/\\1/' /proc/cmdline)" job /job
exec </dev/tty1
stty -echo
touch /job/listening
while read -r id; do
  (bash -e /job/$id.sh >/job/$id.out 2>&1 </dev/null; echo $? >/job/$id.code) &
done
`,
};

/** Returns the path of the disk in the cache, and makes it first if it is missing. */
export async function serverDisk(kernel: GuestKernel, log: (line: string) => void): Promise<string> {
  const packages = await debianPackages('server-disk', log);
  const folder = await cachedFolder(
    'server-disk',
    JSON.stringify([packages.key, files, kernel]),
    async (result, work) => {
      await installPackages(log, ['mmdebstrap', 'dpkg-dev', 'e2fsprogs']);
      log('server disk: installing Debian 13 (once, about a minute) …');
      const root = join(work, 'root');
      const options = ['--variant=essential', `--include=${debianSets['server-disk'].packages.join()}`];
      const source = await localArchive(packages.files, join(work, 'archive'));
      await run('mmdebstrap', [...options, '--aptopt=APT::Sandbox::User "root"', '', root, source], {
        timeout: 1_200_000,
      });
      for (const [path, text] of Object.entries(files)) {
        await mkdir(dirname(join(root, path)), { recursive: true });
        await writeFile(join(root, path), text);
      }
      for (const name of ['host', 'job']) await mkdir(join(root, name));
      await cp(kernel.modules, join(root, 'usr/lib/modules', kernel.release), { recursive: true });
      await symlink('../commands.service', join(root, 'etc/systemd/system/multi-user.target.wants/commands.service'));
      await run('ln', ['-sf', '../run/systemd/resolve/stub-resolv.conf', join(root, 'etc/resolv.conf')]);
      const systemctl = (...args: readonly string[]) => run('chroot', [root, 'systemctl', ...args]);
      await systemctl('enable', 'systemd-networkd', 'systemd-resolved');
      await systemctl('disable', 'firewalld', 'ufw');
      await systemctl('mask', 'getty.target', 'systemd-firstboot.service');
      await run('mkfs.ext4', ['-q', '-d', root, join(result, 'disk'), '12G'], { timeout: 600_000 });
    },
  );
  return join(folder, 'disk');
}

/** Makes an archive of packages whose checksums were verified, and returns its line for apt's sources. */
async function localArchive(debs: readonly string[], folder: string): Promise<string> {
  await mkdir(folder);
  await run('cp', [...debs, folder]);
  await writeFile(join(folder, 'Packages'), (await run('dpkg-scanpackages', ['.'], { cwd: folder })).stdout);
  return `deb [trusted=yes] copy://${folder} ./`;
}
