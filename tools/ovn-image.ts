// The container image of the bundled OVN and Open vSwitch: their daemons and tools from Debian's packages, the scripts that start them, and Node.js
// for the steps of these scripts.
import { chmod, copyFile, mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { defaultOvnImage } from '../operator/install/ovn.ts';
import { type BundledOvnVersion, defaultOvnVersion, withOvnVersion } from '../operator/install/ovn-versions.ts';
import { allocator } from '../operator/ovn/databases/northd.ts';
import {
  type Architecture,
  controlFolder,
  DebianPrograms,
  type ImageSuite,
  ownArchitecture,
} from './debian-programs.ts';
import { movedOn } from './debian-suite.ts';
import { type BuiltImage, cachedImage } from './image-cache.ts';
import { makeRoot } from './image-root.ts';
import { imageNodeVersion, nodeBinary } from './node-binary.ts';
import { OvnUnavailableError } from './ovn-root.ts';

/** The Debian release of each version (docs/decisions/bundled-ovn.md). */
const suites: Readonly<Record<BundledOvnVersion, ImageSuite>> = { '25.03': 'trixie', '26.03': 'sid' };

/** What of the packages is in the image. */
const programs: Readonly<Record<string, readonly string[]>> = {
  'openvswitch-common': ['usr/bin/ovs-appctl', 'usr/bin/ovs-dpctl', 'usr/bin/ovs-ofctl', 'usr/bin/ovsdb-client'],
  'openvswitch-switch': [
    ...['usr/bin/ovs-vsctl', 'usr/bin/ovsdb-tool', 'usr/sbin/ovsdb-server'],
    'usr/lib/openvswitch-switch/ovs-vswitchd',
  ],
  'ovn-common': ['usr/bin/ovn-appctl', 'usr/bin/ovn-nbctl', 'usr/bin/ovn-sbctl', 'usr/bin/ovn-trace'],
  'ovn-central': ['usr/bin/ovn-northd'],
  'ovn-host': ['usr/bin/ovn-controller'],
  iproute2: ['usr/bin/ip'],
  ethtool: ['usr/sbin/ethtool'],
  nftables: ['usr/sbin/nft'],
  kmod: ['usr/bin/kmod'],
  'busybox-static': ['usr/bin/busybox'],
};

/** Commands of BusyBox: what the start scripts call, and what someone in the container expects. */
const commands = [
  ...[
    'sh',
    'awk',
    'cat',
    'chmod',
    'cp',
    'cut',
    'date',
    'env',
    'find',
    'grep',
    'head',
    'kill',
    'less',
    'ln',
    'ls',
    'mkdir',
  ],
  ...[
    'mktemp',
    'mv',
    'ps',
    'readlink',
    'rm',
    'sed',
    'sleep',
    'sort',
    'stat',
    'tail',
    'touch',
    'tr',
    'vi',
    'wc',
    'xargs',
  ],
];

const scripts = new URL('../operator/ovn/image/', import.meta.url);

/** The programs in TypeScript, by the names of their bundles beside the scripts. */
const entryPoints = {
  steps: 'operator/ovn/steps/main.ts',
  relay: 'operator/ovn/relay/main.ts',
  member: 'operator/ovn/databases/member-main.ts',
};

async function bundle() {
  const { outputFiles } = await build({
    entryPoints,
    absWorkingDir: fileURLToPath(new URL('..', import.meta.url)),
    outdir: '/usr/lib/subnetes',
    bundle: true,
    platform: 'node',
    target: 'node20',
    // What reads kubeconfigs: these programs use their pod's token.
    external: ['@kubernetes/client-node', 'yaml'],
    write: false,
  });
  return outputFiles;
}

/** Finds or makes the image. @param version any other than the default becomes part of the tag */
export async function ovnImage(
  log: (line: string) => void = () => {},
  architecture: Architecture = ownArchitecture,
  version: BundledOvnVersion = defaultOvnVersion,
): Promise<BuiltImage> {
  const files = (await readdir(scripts)).sort().map((name) => new URL(name, scripts));
  return cachedImage({
    name: withOvnVersion(defaultOvnImage, version),
    architecture,
    log,
    versions: [imageNodeVersion, ...(await bundle()).map(({ text }) => text)],
    sources: [...files, new URL(import.meta.url)],
    fill: (root) => fillOvnRoot(root, architecture, log, version),
  });
}

/** Finds or unpacks the packages of the image. @throws OvnUnavailableError when Debian has another version by now */
export async function ovnPackages(
  version: BundledOvnVersion,
  architecture: Architecture = ownArchitecture,
  log: (line: string) => void = () => {},
): Promise<DebianPrograms> {
  const packages = [...Object.keys(programs), 'libstdc++6', 'libjemalloc2'];
  const suite = suites[version];
  const debian = await DebianPrograms.unpack(packages, architecture, log, suite);
  const found = (await readdir(join(debian.tree, controlFolder))).find((name) => name.startsWith('ovn-central_'));
  if (!found?.startsWith(`ovn-central_${version}.`)) throw new OvnUnavailableError(version, movedOn(suite, found));
  return debian;
}

/** Fills an empty folder with what is in the image. */
export async function fillOvnRoot(
  root: string,
  architecture: Architecture = ownArchitecture,
  log: (line: string) => void = () => {},
  version: BundledOvnVersion = defaultOvnVersion,
): Promise<void> {
  const debian = await ovnPackages(version, architecture, log);
  await makeRoot(root);
  await debian.copyPrograms(root, Object.values(programs).flat());
  await debian.copyPlugins(root, '', [allocator]);
  for (const folder of ['usr/share/ovn', 'usr/share/openvswitch']) await debian.copySchemas(root, folder);
  await symlink('../lib/openvswitch-switch/ovs-vswitchd', join(root, 'usr/sbin/ovs-vswitchd'));
  await symlink('../bin/kmod', join(root, 'usr/sbin/modprobe'));
  for (const name of commands) await symlink('busybox', join(root, 'usr/bin', name));
  await mkdir(join(root, 'usr/lib/subnetes'), { recursive: true });
  for (const { path, contents } of await bundle()) await writeFile(join(root, path), contents);
  const node = join(root, 'usr/bin/node');
  await copyFile(await nodeBinary(architecture, log), node);
  await chmod(node, 0o755);
  await debian.copyLibraries(root, [node]);
  for (const name of await readdir(scripts)) {
    await copyFile(new URL(name, scripts), join(root, 'usr/lib/subnetes', name));
    await chmod(join(root, 'usr/lib/subnetes', name), 0o755);
  }
}
