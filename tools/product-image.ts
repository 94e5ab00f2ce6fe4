// The container image of the product, made without a container engine: Node.js, the bundled programs, the CNI plugin, and the
// programs that agent and controller call. "make image" writes it to dist/; the Dockerfile in operator/install makes the same with Docker.
import { copyFile, mkdir, readFile, rename, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { newerNftRoot } from '../operator/agent/host/nft-program.ts';
import { ovnTraceRoots } from '../operator/controller/inspections/ovn-trace.ts';
import { pluginInImage } from '../operator/install/programs.ts';
import { defaultImage } from '../operator/install/settings.ts';
import { agentPrograms, firewallPrograms } from './agent-programs.ts';
import { bundles, dist } from './bundles.ts';
import { buildPlugin, pluginSources } from './cni-plugin.ts';
import { type Architecture, DebianPrograms, ownArchitecture } from './debian-programs.ts';
import { type BuiltImage, cachedImage } from './image-cache.ts';
import { imageLabels } from './image-labels.ts';
import { listPackages } from './image-packages.ts';
import { linkEqualFiles, makeRoot } from './image-root.ts';
import { goLicence, npmLicences, writeLicences } from './licences.ts';
import { copyNode, imageNodeVersion, nodeBinary, nodeInImage } from './node-binary.ts';
import { ovnPackages } from './ovn-packages.ts';

/** For the pods of "subnetes capture". */
const captureProgram = 'tcpdump';

/** Where Debian has those that are not in usr/bin. */
const inSbin: ReadonlySet<string> = new Set(['bridge', 'tc', 'genl', 'conntrack', 'nft', 'ethtool', 'sysctl']);

/** Ubuntu has AppArmor profiles for its own copies of these programs. They attach by the resolved path, also in a privileged container. */
const profiledOnNodes = ['wg', captureProgram];

/** Finds or makes the image of what is in dist/ (about ten seconds). */
export async function productImage(
  log: (line: string) => void = () => {},
  architecture: Architecture = ownArchitecture,
): Promise<BuiltImage> {
  const [debian, ovn, newestOvn] = await downloadImageParts(log, architecture);
  return cachedImage({
    name: defaultImage,
    architecture,
    log,
    options: { labels: imageLabels('subnetes'), base: [nodeInImage] },
    versions: [imageNodeVersion, debian.key, ovn.key, newestOvn.key],
    sources: [
      ...[...(await bundles()).map(dist), ...pluginSources],
      ...['product-image.ts', 'cni-plugin.ts', 'agent-programs.ts'].map((name) => new URL(name, import.meta.url)),
    ],
    fill: (root) => fillProductRoot(root, architecture, log),
  });
}

/** Finds or downloads what the image holds of other projects. */
export function downloadImageParts(
  log: (line: string) => void,
  architecture: Architecture = ownArchitecture,
): Promise<[DebianPrograms, DebianPrograms, DebianPrograms, string]> {
  return Promise.all([
    DebianPrograms.of('agent', log, architecture),
    // For ovn-trace, which reads what an older ovn-northd wrote, and not the other way round. The first also has the newer nft.
    ovnPackages('25.03', architecture, log),
    ovnPackages('26.03', architecture, log),
    nodeBinary(architecture, log),
  ]);
}

/** Fills an empty folder with what is in the image. */
export async function fillProductRoot(
  root: string,
  architecture: Architecture = ownArchitecture,
  log: (line: string) => void = () => {},
): Promise<void> {
  const [debian, ovn, newestOvn] = await downloadImageParts(log, architecture);
  await makeRoot(root);
  const tools = [...Object.values(agentPrograms).flat(), captureProgram];
  await debian.copyPrograms(
    root,
    tools.map((name) => (inSbin.has(name) ? `usr/sbin/${name}` : `usr/bin/${name}`)),
  );
  await debian.copyPrograms(
    root,
    Object.values(firewallPrograms).flatMap((names) => names.map((name) => `usr/sbin/${name}`)),
  );
  await mkdir(join(root, 'usr/lib/subnetes/bin'), { recursive: true });
  for (const name of profiledOnNodes) {
    await rename(join(root, 'usr/bin', name), join(root, 'usr/lib/subnetes/bin', name));
    await symlink(`../lib/subnetes/bin/${name}`, join(root, 'usr/bin', name));
  }
  await debian.copyPlugins(root, 'xtables');
  await ovn.copyPrograms(join(root, newerNftRoot), ['usr/sbin/nft']);
  await ovn.copyPrograms(join(root, ovnTraceRoots['25.03']), ['usr/bin/ovn-trace']);
  await newestOvn.copyPrograms(join(root, ovnTraceRoots['26.03']), ['usr/bin/ovn-trace']);
  const programs = join(root, dirname(pluginInImage));
  await mkdir(programs, { recursive: true });
  for (const file of await bundles()) await copyFile(dist(file), join(programs, file));
  await buildPlugin(join(root, pluginInImage), architecture);
  await debian.copyLibraries(root, [await copyNode(root, architecture, log)]);
  const sources = JSON.parse(await readFile(dist('sources.json'), 'utf8')) as readonly string[];
  await writeLicences(root, { 'LICENSE.npm': await npmLicences(sources), 'LICENSE.go': await goLicence() });
  await listPackages(root, [debian.tree, ovn.tree, newestOvn.tree]);
  // The newer nft and each ovn-trace have a root of their own, mostly with the same libraries.
  await linkEqualFiles(programs);
}
