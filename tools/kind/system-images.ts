// Stand-ins for the images that kubeadm pulls, under the names that it lists. They hold the real programs, and need no registry.
import { chmod, copyFile, cp, mkdir, readFile, stat, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { cachedFolder } from '../cached-folder.ts';
import { run } from '../command.ts';
import { containerRuntime } from '../container-runtime.ts';
import { corednsBinary } from '../coredns/build.ts';
import { writeImageArchive } from '../image-archive.ts';
import { copyPrograms, makeRoot } from '../image-root.ts';
import { installPackages } from '../packages.ts';
import { imagePrograms, type KubeadmRelease } from './kubeadm.ts';

/** Archives for `ctr -n k8s.io images import --local`. */
export interface SystemImages {
  /** The archive that every node needs: pause, kube-proxy and CoreDNS. */
  readonly everyNode: string;
  /** The archive that the control plane needs in addition: etcd and Kubernetes' three servers. */
  readonly controlPlane: string;
  /** The name of the sandboxes' image, for containerd's configuration. */
  readonly pause: string;
}

const archives = {
  'every-node.tar': ['pause', 'kube-proxy', 'coredns'],
  'control-plane.tar': ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
} as const;

const entrypoints: Readonly<Record<string, readonly string[]>> = { pause: ['pause', '-P'], coredns: ['coredns'] };

/** Bash scripts that adapt what kubeadm writes to the versions that can be had. Each starts the real program in /usr/lib. */
const wrappers: Readonly<Record<string, string>> = {
  // kubeadm writes two flags of etcd 3.6, which 3.5 knows by other names.
  etcd: `if [[ $(/usr/lib/etcd --version) = *'Version: 3.5.'* ]]; then
  set -- "\${@/--feature-gates=*/--experimental-initial-corrupt-check}"
  set -- "\${@/--watch-progress/--experimental-watch-progress}"
fi
exec /usr/lib/etcd "$@"`,
  // The arguments are "-conf FILE". CoreDNS 1.8 lacks "disable", the compiled one lacks "prometheus", and tests have no name server outside.
  coredns: `exec /usr/lib/coredns -conf <(sed -E -e '/^ *(disable|prometheus|reload)/d' -e '/^ *forward /,/}/d' "$2")`,
};

/** Finds or makes the images. They stay in the user's cache folder. */
export async function systemImages(kubernetes: KubeadmRelease, log: (line: string) => void): Promise<SystemImages> {
  await installPackages(log, ['catatonit', 'iptables', 'runc']);
  const files: Readonly<Record<string, string>> = {
    ...Object.fromEntries(imagePrograms.map((name) => [name, join(kubernetes.folder, name)])),
    etcd: join((await containerRuntime(log)).bin, 'etcd'),
    coredns: await corednsBinary(log),
    pause: '/usr/bin/catatonit',
  };
  const nameOf = await imageNames(kubernetes);
  const recipe = await Promise.all([
    readFile(new URL(import.meta.url), 'utf8'),
    ...Object.values(files).map(async (path) => `${path} ${(await stat(path)).mtimeMs}`),
  ]);
  const folder = await cachedFolder('kubeadm-images', recipe.join('\n'), async (result, work) => {
    log("kubeadm's images: making them (once) …");
    for (const [program, file] of Object.entries(files)) await fillRoot(join(work, program), program, file);
    for (const [archive, programs] of Object.entries(archives)) {
      const images = programs.map((program) => ({
        names: [nameOf(program)],
        root: join(work, program),
        entrypoint: entrypoints[program] ?? [program],
        env: { PATH: '/usr/local/bin:/usr/sbin:/usr/bin' },
      }));
      await writeImageArchive(join(result, archive), images);
    }
  });
  return {
    everyNode: join(folder, 'every-node.tar'),
    controlPlane: join(folder, 'control-plane.tar'),
    pause: nameOf('pause'),
  };
}

/** Returns a function that gives the full name of the image in which kubeadm expects a program. */
async function imageNames({ folder, version }: KubeadmRelease): Promise<(program: string) => string> {
  const { stdout } = await run(join(folder, 'kubeadm'), ['config', 'images', 'list', '--kubernetes-version', version]);
  return (program) => {
    const name = stdout.split('\n').find((line) => line.includes(`/${program}:`));
    if (name === undefined) throw new Error(`kubeadm lists no image for ${program}:\n${stdout}`);
    return name;
  };
}

async function fillRoot(root: string, program: string, file: string): Promise<void> {
  await makeRoot(root);
  // These bring the dynamic loader, which conda-forge's programs need although ldd calls them static.
  await copyPrograms(root, ['/bin/bash', '/bin/sed']);
  const command = join(root, 'usr/local/bin', program);
  await mkdir(dirname(command), { recursive: true });
  const wrapper = wrappers[program];
  const target = wrapper === undefined ? command : join(root, 'usr/lib', program);
  await copyFile(file, target);
  await chmod(target, 0o755);
  await copyPrograms(root, await librariesOf(target));
  if (wrapper !== undefined) await writeFile(command, `#!/bin/bash\n${wrapper}\n`, { mode: 0o755 });
  if (program === 'kube-proxy') await copyIptables(root);
}

async function librariesOf(program: string): Promise<readonly string[]> {
  // ldd fails for a static program.
  const { stdout } = await run('ldd', [program]).catch(() => ({ stdout: '' }));
  return stdout.match(/(?<==> )\/(usr\/)?lib\S+/g) ?? [];
}

async function copyIptables(root: string): Promise<void> {
  const { stdout } = await run('dpkg-query', ['-L', 'iptables']);
  // This is the one extension that kube-proxy uses and that needs a further library.
  const statistic = stdout.split('\n').find((path) => path.endsWith('/libxt_statistic.so'));
  if (statistic === undefined) throw new Error('the package iptables lacks the extension "statistic"');
  await cp(dirname(statistic), join(root, dirname(statistic)), { recursive: true, verbatimSymlinks: true });
  await copyPrograms(root, ['/usr/sbin/xtables-nft-multi', statistic]);
  for (const command of ['iptables', 'ip6tables'])
    for (const suffix of ['', '-save', '-restore'])
      await symlink('xtables-nft-multi', join(root, 'usr/sbin', command + suffix));
}
