// An image with what gives a cluster its network before Subnetes: Flannel's flanneld and kube-proxy, built once from the pinned Go module
// beside this file, with iptables and the CNI plugins to which Flannel hands its pods.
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
    return await goPrograms({ folder: module, cache: 'flannel', version, patience: 'about 2 minutes' }, programs, log);
  } finally {
    await rm(module, { recursive: true, force: true });
  }
}

export const flannelImageName = 'flannel:test';

/** The plugins in the image's folder /usr/lib/cni. */
export const flannelPlugins = ['bridge', 'host-local', 'loopback'] as const;

/** Finds or makes the image. @throws GoBuildError when the programs can't be built on this machine */
export async function flannelImage(log: (line: string) => void = console.error): Promise<BuiltImage> {
  const fill = async (root: string): Promise<void> => {
    const [paths, debian] = await Promise.all([buildPrograms(log), DebianPrograms.of('cni-plugins', log)]);
    await makeRoot(root);
    const plugins = flannelPlugins.map((name) => `usr/lib/cni/${name}`);
    await debian.copyPrograms(root, [...plugins, 'usr/bin/cp', 'usr/bin/dash', 'usr/sbin/xtables-nft-multi']);
    await debian.copyPlugins(root, 'xtables');
    for (const family of ['iptables', 'ip6tables'])
      for (const end of ['', '-save', '-restore'])
        await symlink('xtables-nft-multi', join(root, 'usr/sbin', family + end));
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
    versions: [(await DebianPrograms.of('cni-plugins', log)).key],
    fill,
    log,
  });
}
