// The container image of the product, made without a container engine: Node.js, the bundled programs, the CNI plugin, and the
// programs that agent and controller call. "make image" writes it to dist/; the Dockerfile in operator/install makes the same with Docker.
import { chmod, copyFile, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { newerNftRoot } from '../operator/agent/host/nft-program.ts';
import { ovnTraceRoots } from '../operator/controller/inspections/ovn-trace.ts';
import { pluginInImage } from '../operator/install/programs.ts';
import { defaultImage } from '../operator/install/settings.ts';
import { bundles, dist } from './bundles.ts';
import { buildPlugin, pluginSources } from './cni-plugin.ts';
import { type Architecture, DebianPrograms, ownArchitecture } from './debian-programs.ts';
import { type BuiltImage, cachedImage } from './image-cache.ts';
import { makeRoot } from './image-root.ts';
import { imageNodeVersion, nodeBinary } from './node-binary.ts';

/** The programs that the agent calls (operator/agent/host/command.ts, netlink-monitor.ts), by the packages that have them. */
export const agentPrograms = {
  iproute2: ['ip', 'tc', 'genl', 'bridge'],
  conntrack: ['conntrack'],
  'iputils-ping': ['ping'],
  nftables: ['nft'],
  ethtool: ['ethtool'],
  procps: ['sysctl'],
  'util-linux': ['nsenter', 'setpriv', 'unshare'],
  mount: ['mount', 'umount'],
  'wireguard-tools': ['wg'],
  // Pipes a private key from one wg to another.
  dash: ['dash'],
} as const;

/** Those that it calls only on nodes that have rules of iptables or IPVS. Tests unpack them, because a kubelet that finds iptables adds rules. */
export const firewallPrograms = {
  iptables: ['xtables-nft-multi', 'xtables-legacy-multi'],
  ipvsadm: ['ipvsadm'],
} as const;

/** For the pods of "subnetes capture". */
const captureProgram = 'tcpdump';

/** Where Debian has those that are not in usr/bin. */
const inSbin: ReadonlySet<string> = new Set(['bridge', 'tc', 'genl', 'conntrack', 'nft', 'ethtool', 'sysctl']);

/** Finds or makes the image of what is in dist/ (about ten seconds). */
export async function productImage(
  log: (line: string) => void = () => {},
  architecture: Architecture = ownArchitecture,
): Promise<BuiltImage> {
  return cachedImage({
    name: defaultImage,
    architecture,
    log,
    versions: [imageNodeVersion],
    sources: [
      ...[...(await bundles()).map(dist), ...pluginSources],
      ...['product-image.ts', 'cni-plugin.ts', 'node-binary.ts'].map((name) => new URL(name, import.meta.url)),
    ],
    fill: (root) => fillProductRoot(root, architecture, log),
  });
}

/** Finds or downloads what the image holds of other projects. */
export function downloadImageParts(
  log: (line: string) => void,
  architecture: Architecture = ownArchitecture,
): Promise<[DebianPrograms, DebianPrograms, DebianPrograms, string, DebianPrograms, DebianPrograms]> {
  return Promise.all([
    // Of Debian 12: nft 1.0.6, which its users have on their nodes, crashes when it lists rules that nft 1.1 wrote.
    DebianPrograms.unpack([...Object.keys(agentPrograms), captureProgram, 'libstdc++6'], architecture, log, 'bookworm'),
    // Newer than the others: ovn-trace reads what an older ovn-northd wrote, and not the other way round.
    DebianPrograms.unpack(['ovn-common'], architecture, log),
    DebianPrograms.unpack(['ovn-common'], architecture, log, 'sid'),
    nodeBinary(architecture, log),
    DebianPrograms.unpack(Object.keys(firewallPrograms), architecture, log, 'bookworm'),
    DebianPrograms.unpack(['nftables'], architecture, log),
  ]);
}

/** Fills an empty folder with what is in the image. */
export async function fillProductRoot(
  root: string,
  architecture: Architecture = ownArchitecture,
  log: (line: string) => void = () => {},
): Promise<void> {
  const [debian, ovn, newestOvn, node, firewall, newerNft] = await downloadImageParts(log, architecture);
  await makeRoot(root);
  const tools = [...Object.values(agentPrograms).flat(), captureProgram];
  await debian.copyPrograms(
    root,
    tools.map((name) => (inSbin.has(name) ? `usr/sbin/${name}` : `usr/bin/${name}`)),
  );
  await firewall.copyPrograms(
    root,
    Object.values(firewallPrograms).flatMap((names) => names.map((name) => `usr/sbin/${name}`)),
  );
  await firewall.copyPlugins(root, 'xtables');
  await newerNft.copyPrograms(join(root, newerNftRoot), ['usr/sbin/nft']);
  await ovn.copyPrograms(join(root, ovnTraceRoots.trixie), ['usr/bin/ovn-trace']);
  await newestOvn.copyPrograms(join(root, ovnTraceRoots.sid), ['usr/bin/ovn-trace']);
  const nodeInImage = join(root, 'usr/bin/node');
  await copyFile(node, nodeInImage);
  await chmod(nodeInImage, 0o755);
  const programs = join(root, dirname(pluginInImage));
  await mkdir(programs, { recursive: true });
  for (const file of await bundles()) await copyFile(dist(file), join(programs, file));
  await buildPlugin(join(root, pluginInImage), architecture);
  await debian.copyLibraries(root, [nodeInImage]);
}
