// Starts the programs of the images for arm64 under QEMU. They see only their image, and have no network.
// QEMU does not emulate the sockets of netfilter, so nft and conntrack are only loaded.
import assert from 'node:assert/strict';
import { copyFile, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pluginInImage } from '../../operator/install/programs.ts';
import { type RunOptions, run } from '../../tools/command.ts';
import { DebianPrograms } from '../../tools/debian-programs.ts';
import { filesIn } from '../../tools/image-packages.ts';
import { installPackages } from '../../tools/packages.ts';
import { releasedImages } from '../../tools/released-images.ts';
import { unpackImage } from './support/files.ts';

const loader = '/lib/ld-linux-aarch64.so.1';

/** EM_AARCH64 in the header of an ELF file. */
const arm64 = 183;

const withOvn = (version: RegExp) => ({
  '/usr/bin/node --print process.arch': /^arm64/,
  '/usr/bin/ovn-controller --version': version,
  '/usr/sbin/ovs-vswitchd --version': /Open vSwitch/,
});

/** For each image, commands and what they print. */
const commands: Record<string, Record<string, RegExp>> = {
  subnetes: {
    '/usr/bin/node /usr/lib/subnetes/controller.js --help': /--kubeconfig/,
    '/usr/bin/node /usr/lib/subnetes/agent.js --help': /--cni-bin-dir/,
    [pluginInImage]: /supportedVersions/,
    '/usr/sbin/ethtool --version': /ethtool version/,
    '/usr/bin/ip link': /LOOPBACK/,
  },
  'subnetes-ovn': withOvn(/ 25\.03\./),
  'subnetes-ovn-26.03': withOvn(/ 26\.03\./),
  'subnetes-bgp': { '/usr/lib/frr/bgpd --version': /bgpd version/, '/usr/lib/frr/zebra --version': /zebra version/ },
  'subnetes-dpdk': { '/usr/sbin/ovs-vswitchd --version': /DPDK \d/ },
};

/** `image` runs a program of the image. The daemons end with the script, which is the first process of its namespace. */
const traceThroughSwitch = `
  export OVS_RUNDIR=/tmp OVN_RUNDIR=/tmp OVN_NB_DB=unix:/tmp/nb OVN_SB_DB=unix:/tmp/sb
  for name in nb sb; do
    image /usr/bin/ovsdb-tool create /tmp/$name.db /usr/share/ovn/ovn-$name.ovsschema
    image /usr/sbin/ovsdb-server --detach --remote=punix:/tmp/$name /tmp/$name.db
  done
  image /usr/bin/ovn-northd --detach
  image /usr/bin/ovn-nbctl --wait=sb ls-add s -- lsp-add s a -- lsp-add s b -- lsp-set-addresses b 02:00:00:00:00:02
  image /usr/bin/ovn-trace --minimal s 'inport == "a" && eth.src == 02:00:00:00:00:01 && eth.dst == 02:00:00:00:00:02'`;

for (const name of Object.keys(releasedImages))
  describe(`the image ${name} for arm64`, function () {
    this.timeout(300_000);
    let folder: string;
    let root: string;
    let files: readonly string[];

    before(async () => {
      await installPackages(console.log, ['skopeo']);
      folder = await mkdtemp(join(tmpdir(), 'subnetes-arm64-'));
      root = join(folder, 'root');
      await unpackImage(name, 'arm64', root);
      files = await filesIn(root);
      // Installing QEMU's package would register it in the kernel, for the whole machine.
      const { tree } = await DebianPrograms.of('qemu-user', console.log);
      await copyFile(join(tree, 'usr/bin/qemu-aarch64'), join(root, 'qemu'));
      await mkdir(join(root, 'dev'), { recursive: true });
      await run('cp', ['-a', '/dev/null', '/dev/urandom', join(root, 'dev')]);
    });

    after(() => rm(folder, { recursive: true }));

    async function shell(script: string, options: RunOptions = {}): Promise<string> {
      const command = ['sh', '-ec', `image() { chroot "$0" /qemu "$@"; }; ${script}`, root];
      return (await run('unshare', ['--net', '--pid', '--kill-child', ...command], options)).stdout;
    }

    it('has only programs of that architecture, with all their libraries', async () => {
      let linked = 0;
      for (const file of files) {
        const bytes = await readFile(join(root, file));
        if (bytes.toString('latin1', 0, 4) !== '\x7fELF') continue;
        assert.equal(bytes.readUInt16LE(18), arm64, file);
        if (!bytes.subarray(0, 4096).includes(loader)) continue;
        // A program of a newer Debian has a root of its own within the image.
        const own = `/${file}`.replace(/^(.*)\/usr\/.*/, '$1');
        const list = `image ${own}/usr${loader} --library-path ${own}/usr/lib/aarch64-linux-gnu --list /${file}`;
        assert.doesNotMatch(await shell(`${list} 2>&1`), /not found/, file);
        linked++;
      }
      assert.ok(linked > 0);
    });

    for (const [command, output] of Object.entries(commands[name]!))
      it(`runs ${command}`, async () =>
        assert.match(await shell(`image ${command} 2>&1`, { env: { CNI_COMMAND: 'VERSION' }, input: '{}' }), output));

    if (name.startsWith('subnetes-ovn'))
      it('computes the flows of a switch', async () => assert.match(await shell(traceThroughSwitch), /output\("b"\)/));
  });
