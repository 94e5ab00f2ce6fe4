// An image with kube-router, built once from the pinned Go module beside this file, and the manifest that the project ships.
import { chmod, copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DebianPrograms, ownArchitecture } from '../debian-programs.ts';
import { flannelPlugins, makePluginRoot, pluginRootVersions } from '../flannel/build.ts';
import { goProgram } from '../go-build.ts';
import { type BuiltImage, cachedImage } from '../image-cache.ts';
import { moduleSources, pinnedVersion } from '../neighbours/sources.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));
const project = 'github.com/cloudnativelabs/kube-router/v2';
const imageName = 'kube-router:test';

/** The manifest's init container calls this script. */
const installPlugins = `#!/bin/sh\ncp -f ${flannelPlugins.map((name) => `/usr/lib/cni/${name}`).join(' ')} /opt/cni/bin/\n`;

/** Finds or makes the image. @throws GoBuildError when the program can't be built on this machine */
export async function kubeRouterImage(log: (line: string) => void = console.error): Promise<BuiltImage> {
  const fill = async (root: string): Promise<void> => {
    const module = {
      module: folder,
      cache: 'kube-router',
      version: await pinnedVersion(folder, project),
      patience: 'some minutes',
    };
    const program = await goProgram({ ...module, name: 'kube-router', source: `${project}/cmd/kube-router` }, log);
    await makePluginRoot(root, log);
    await (await DebianPrograms.of('cni-plugins', log)).copyPrograms(root, ['usr/bin/mv']);
    await symlink('dash', join(root, 'usr/bin/sh'));
    await copyFile(program, join(root, 'usr/bin/kube-router'));
    await chmod(join(root, 'usr/bin/kube-router'), 0o755);
    for (const path of ['etc/iproute2', 'usr/local/bin']) await mkdir(join(root, path), { recursive: true });
    await writeFile(join(root, 'etc/iproute2/rt_tables'), '');
    await writeFile(join(root, 'usr/local/bin/cni-install'), installPlugins, { mode: 0o755 });
  };
  const sources = ['build.ts', 'go.mod', 'go.sum', '../flannel/build.ts'].map((name) => join(folder, name));
  const versions = await pluginRootVersions(log);
  return cachedImage({ name: imageName, architecture: ownArchitecture, sources, versions, fill, log });
}

/** The project's manifest for kubeadm, with routing and policies but without the Service proxy, for that image. */
export async function kubeRouterManifest(): Promise<string> {
  const text = await readFile(join(await moduleSources(project, folder), 'daemonset/kubeadm-kuberouter.yaml'), 'utf8');
  return text
    .replace(/image: .*/g, `image: ${imageName}`)
    .replaceAll('imagePullPolicy: Always', 'imagePullPolicy: Never')
    .replace(/^( +)args:$/m, '$1command: [kube-router]\n$&');
}
