// A node image for kind that needs no registry: Debian with systemd, kind's own entrypoint, units and settings, kubeadm and containerd.
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cachedFolder } from '../cached-folder.ts';
import { run } from '../command.ts';
import { containerRuntime } from '../container-runtime.ts';
import { writeImageArchive } from '../image-archive.ts';
import type { BuiltImage } from '../image-cache.ts';
import { alias, makeRoot } from '../image-root.ts';
import { debianPackages } from '../lock/debian.ts';
import { kindSources } from './build.ts';
import { chosenKubeadm, nodePrograms } from './kubeadm.ts';
import { systemImages } from './system-images.ts';

const scripts = ['node-entrypoint.sh', 'preload-images.sh'].map((file) =>
  fileURLToPath(new URL(file, import.meta.url)),
);

/** In a privileged container, these units would reach the kernel or the devices of the host. */
const maskedUnits = [
  ...['getty.target', 'timers.target', 'proc-sys-fs-binfmt_misc.automount'],
  ...['binfmt', 'logind', 'modules-load', 'pstore', 'random-seed', 'remount-fs', 'firstboot'].map(
    (service) => `systemd-${service}.service`,
  ),
  ...['config', 'debug', 'tracing'].map((folder) => `sys-kernel-${folder}.mount`),
];

const preloadUnit = `[Unit]
Before=kubelet.service
[Service]
TimeoutStartSec=600
ExecStartPost=/usr/local/bin/preload-images.sh
`;

/** Finds or makes the image. It stays in the user's cache folder. */
export async function nodeImage(log: (line: string) => void): Promise<BuiltImage> {
  const debian = await debianPackages('kind-node', log);
  const kubernetes = await chosenKubeadm(log);
  const name = `localhost/subnetes-node:${kubernetes.version}`;
  const runtime = await containerRuntime(log);
  const { everyNode, controlPlane, pause } = await systemImages(kubernetes, log);
  const kind = await kindSources();
  const code = await Promise.all([new URL(import.meta.url), ...scripts].map((file) => readFile(file, 'utf8')));
  const recipe = [...code, debian.key, kubernetes.version, runtime.version, kind.version, everyNode].join('\n');
  const folder = await cachedFolder('kind-node', recipe, async (result, work) => {
    log("kind's node image: making it (once) …");
    const root = join(work, 'root');
    await unpackDebian(root, debian.files);
    await addKindFiles(root, kind.folder, kubernetes.version);
    await run('install', ['-t', join(root, 'usr/bin'), ...nodePrograms], { cwd: kubernetes.folder });
    const programs = ['containerd', 'containerd-shim-runc-v2', 'ctr', ...scripts];
    await run('install', ['-t', join(root, 'usr/local/bin'), ...programs], { cwd: runtime.bin });
    await run('install', ['-D', '-m644', '-t', join(root, 'kind/images'), everyNode, controlPlane]);
    await configureContainerd(root, pause);
    await protectHost(root);
    await run('chroot', [root, 'systemctl', 'enable', 'containerd', 'kubelet', 'undo-mount-hacks']);
    const env = { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' };
    await writeImageArchive(join(result, 'node.tar'), [
      { names: [name], root, entrypoint: ['node-entrypoint.sh'], env },
    ]);
  });
  return { name, archive: join(folder, 'node.tar') };
}

/** Unpacks packages, and does the little that a node needs of their installation scripts. */
async function unpackDebian(root: string, packages: readonly string[]): Promise<void> {
  await makeRoot(root);
  // "dpkg -x" would replace the links /bin and /lib by folders.
  const unpack = 'set -o pipefail; dpkg-deb --fsys-tarfile "$1" | tar -x --keep-directory-symlink';
  for (const file of packages) await run('bash', ['-c', unpack, 'bash', file], { cwd: root });
  for (const folder of ['doc', 'locale', 'man']) await rm(join(root, 'usr/share', folder), { recursive: true });
  await run('chroot', [root, 'systemd-sysusers']);
  await alias(root, 'awk', 'mawk');
  await alias(root, 'which', 'which.debianutils');
  // kind's entrypoint chooses between these alternatives.
  for (const name of ['iptables', 'ip6tables'])
    for (const backend of ['nft', 'legacy']) {
      const link = (suffix: string): readonly string[] => [
        `/usr/sbin/${name}${suffix}`,
        `${name}${suffix}`,
        `/usr/sbin/${name}-${backend}${suffix}`,
      ];
      const links = ['--install', ...link(''), '10', '--slave', ...link('-save'), '--slave', ...link('-restore')];
      await run('chroot', [root, 'update-alternatives', ...links]);
    }
}

async function addKindFiles(root: string, sources: string, version: string): Promise<void> {
  await run('cp', ['-r', '--no-preserve=mode', `${sources}/images/base/files/.`, root]);
  await run('chmod', ['-R', '+x', 'usr/local/bin', 'kind/bin'], { cwd: root });
  for (const folder of ['etc/kubernetes/manifests', 'kind/manifests', 'opt/cni/bin'])
    await mkdir(join(root, folder), { recursive: true });
  await writeFile(join(root, 'kind/version'), version);
  // From 1.35 on, the kubelet would refuse a host with control groups of version 1.
  await edit(join(root, 'etc/default/kubelet'), (text) => `${text.trim()} --fail-cgroupv1=false\n`);
  await run('ln', ['-sf', '/lib/systemd/systemd', join(root, 'usr/sbin/init')]);
}

/** Nothing may raise a limit or lower an OOM score, because the host may lack CAP_SYS_RESOURCE. */
async function configureContainerd(root: string, pause: string): Promise<void> {
  await edit(join(root, 'etc/containerd/config.toml'), (text) =>
    text
      .replaceAll(/^\s*base_runtime_spec = .*$/gm, '')
      .replace('restrict_oom_score_adj = false', 'restrict_oom_score_adj = true')
      .replace(/sandbox_image = .*/, `sandbox_image = "${pause}"`)
      .concat('\n[plugins."io.containerd.grpc.v1.cri".registry]\n  config_path = "/etc/containerd/certs.d"\n'),
  );
  const unit = join(root, 'etc/systemd/system/containerd.service');
  await edit(unit, (text) => text.replaceAll(/^(OOMScoreAdjust|Limit\w+)=.*$/gm, ''));
  const dropIn = `${unit}.d/preload.conf`;
  await mkdir(dirname(dropIn));
  await writeFile(dropIn, preloadUnit);
}

/** Keeps a node from changing the kernel that it shares with its host. */
async function protectHost(root: string): Promise<void> {
  await rm(join(root, 'usr/lib/sysctl.d'), { recursive: true });
  await run('find', [join(root, 'etc/systemd/system'), '-path', '*.wants/*', '-delete']);
  await writeFile(join(root, 'etc/systemd/journald.conf'), '[Journal]\nReadKMsg=no\nAudit=\n');
  await run('chroot', [root, 'systemctl', 'mask', ...maskedUnits]);
}

async function edit(file: string, change: (text: string) => string): Promise<void> {
  await writeFile(file, change(await readFile(file, 'utf8')));
}
