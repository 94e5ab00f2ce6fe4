// An image with what gives a cluster its network before Subnetes: Flannel's flanneld and kube-proxy, built once from the pinned Go module
// beside this file, with iptables, nft and the CNI plugins to which Flannel hands its pods. KUBERNETES=prebuilt takes a downloaded kube-proxy.

import { execFile } from 'node:child_process';
import { chmod, copyFile, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { DebianPrograms, ownArchitecture } from '../debian-programs.ts';
import { goPrograms } from '../go-build.ts';
import { type BuiltImage, cachedImage } from '../image-cache.ts';
import { makeRoot } from '../image-root.ts';
import { kubeadmPrograms, kubeadmVersion } from '../kind/kubeadm.ts';
import { wantsPrebuilt } from '../kubernetes/prebuilt.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));

const programs = [
  { name: 'flanneld', source: 'subnetes.io/test/flannel' },
  { name: 'kube-proxy', source: 'k8s.io/kubernetes/cmd/kube-proxy' },
] as const;

/** Their paths. flanneld is Flannel's own main.go without the imports of other backends than VXLAN, which need the libraries of clouds. */
async function buildPrograms(log: (line: string) => void): Promise<readonly string[]> {
  const options = { cwd: folder, env: { ...process.env, GOFLAGS: '' } };
  const { stdout } = await promisify(execFile)(
    'go',
    ['mod', 'download', '-json', 'github.com/flannel-io/flannel'],
    options,
  );
  const { Dir: sources, Version: version } = JSON.parse(stdout) as { readonly Dir: string; readonly Version: string };
  const main = await readFile(join(sources, 'main.go'), 'utf8');
  const module = await mkdtemp(join(tmpdir(), 'flanneld-'));
  try {
    await writeFile(join(module, 'main.go'), main.replace(/^\t_ ".*\/pkg\/backend\/(?!vxlan")\w+"\n/gm, ''));
    for (const name of ['go.mod', 'go.sum']) await copyFile(join(folder, name), join(module, name));
    const goModule = { folder: module, cache: 'flannel', version, patience: 'about 2 minutes' };
    if (!wantsPrebuilt()) return await goPrograms(goModule, programs, log);
    return [...(await goPrograms(goModule, [programs[0]], log)), join(await kubeadmPrograms(log), 'kube-proxy')];
  } finally {
    await rm(module, { recursive: true, force: true });
  }
}

export const flannelImageName = 'flannel:test';

/** The plugins in the image's folder /usr/lib/cni. */
export const flannelPlugins = ['bridge', 'host-local', 'loopback'] as const;

/** Fills the root of an image with the CNI plugins, and with the tools that network plugins call. */
export async function makePluginRoot(root: string, log: (line: string) => void): Promise<void> {
  const [debian, tools] = [await DebianPrograms.of('cni-plugins', log), await DebianPrograms.of('network-tools', log)];
  await makeRoot(root);
  await tools.copyPrograms(root, ['usr/sbin/nft', 'usr/sbin/ipset', 'usr/bin/ip']);
  const plugins = flannelPlugins.map((name) => `usr/lib/cni/${name}`);
  await debian.copyPrograms(root, [...plugins, 'usr/bin/cp', 'usr/bin/dash', 'usr/sbin/xtables-nft-multi']);
  await debian.copyPlugins(root, 'xtables');
  for (const family of ['iptables', 'ip6tables'])
    for (const end of ['', '-save', '-restore'])
      await symlink('xtables-nft-multi', join(root, 'usr/sbin', family + end));
}

/** These change when a package of {@link makePluginRoot} does. */
export const pluginRootVersions = (log: (line: string) => void): Promise<readonly string[]> =>
  Promise.all((['cni-plugins', 'network-tools'] as const).map(async (set) => (await DebianPrograms.of(set, log)).key));

/** Finds or makes the image. @throws GoBuildError when the programs can't be built on this machine */
export async function flannelImage(log: (line: string) => void = console.error): Promise<BuiltImage> {
  const fill = async (root: string): Promise<void> => {
    const paths = await buildPrograms(log);
    await makePluginRoot(root, log);
    for (const [index, { name }] of programs.entries()) {
      await copyFile(paths[index]!, join(root, 'usr/bin', name));
      await chmod(join(root, 'usr/bin', name), 0o755);
    }
  };
  const sources = ['build.ts', 'go.mod', 'go.sum'].map((name) => join(folder, name));
  return cachedImage({
    name: flannelImageName,
    architecture: ownArchitecture,
    sources,
    versions: [...(await pluginRootVersions(log)), wantsPrebuilt() ? kubeadmVersion : 'pinned'],
    fill,
    log,
  });
}
