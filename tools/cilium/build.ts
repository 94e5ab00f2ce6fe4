// An image with Cilium's agent and CNI plugin, built once from the pinned Go module beside this file. The agent compiles its BPF programs with clang.
import { chmod, copyFile, mkdir, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../command.ts';
import { DebianPrograms, ownArchitecture } from '../debian-programs.ts';
import { makePluginRoot, pluginRootVersions } from '../flannel/build.ts';
import { goPrograms } from '../go-build.ts';
import { type BuiltImage, cachedImage } from '../image-cache.ts';
import { moduleSources, pinnedVersion } from '../neighbours/sources.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));
const project = 'github.com/cilium/cilium';

const programs = [
  { name: 'cilium-agent', source: `${project}/daemon`, place: 'usr/bin' },
  { name: 'cilium-cni', source: `${project}/plugins/cilium-cni`, place: 'opt/cni/bin' },
] as const;

export const ciliumImageName = 'cilium:test';

/** The read-only folder with Cilium's sources, which include its chart and its CRDs. */
export const ciliumSources = (): Promise<string> => moduleSources(project, folder);

async function buildPrograms(log: (line: string) => void): Promise<readonly string[]> {
  const version = await pinnedVersion(folder, project);
  // Cilium expects three words: version, commit and date.
  const variables = { [`${project}/pkg/version.ciliumVersion`]: `${version.slice(1)} unknown unknown` };
  const module = { folder, cache: 'cilium', version, variables, patience: 'about 10 minutes', unoptimized: true };
  return goPrograms(module, programs, log);
}

async function copyExecutable(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  await copyFile(from, to);
  await chmod(to, 0o755);
}

/** Finds or makes the image. @throws GoBuildError when the programs can't be built on this machine */
export async function ciliumImage(log: (line: string) => void = console.error): Promise<BuiltImage> {
  const debian = await DebianPrograms.of('cilium', log);
  const fill = async (root: string): Promise<void> => {
    const paths = await buildPrograms(log);
    const upstream = await ciliumSources();
    await makePluginRoot(root, log);
    const tools = ['clang-19', 'bash', 'grep', 'env', 'basename', 'cat', 'mv'].map((name) => `usr/bin/${name}`);
    await debian.copyPrograms(root, tools);
    await symlink('clang-19', join(root, 'usr/bin/clang'));
    for (const [index, { name, place }] of programs.entries())
      await copyExecutable(paths[index]!, join(root, place, name));
    for (const name of ['install-plugin.sh', 'cni-uninstall.sh'])
      await copyExecutable(join(upstream, 'plugins/cilium-cni', name), join(root, name));
    await symlink('usr/lib/cni', join(root, 'cni'));
    await mkdir(join(root, 'var/lib/cilium'), { recursive: true });
    await run('cp', ['--recursive', '--no-preserve=mode', join(upstream, 'bpf'), join(root, 'var/lib/cilium')]);
  };
  const sources = ['build.ts', 'go.mod', 'go.sum', '../flannel/build.ts'].map((name) => join(folder, name));
  const versions = [debian.key, ...(await pluginRootVersions(log))];
  return cachedImage({ name: ciliumImageName, architecture: ownArchitecture, sources, versions, fill, log });
}
