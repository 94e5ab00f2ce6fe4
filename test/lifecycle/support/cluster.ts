// Three machines in podman's containers, and what an administrator does to them with kind, kubeadm and kubectl.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { chosenKubeadm } from '../../../tools/kind/kubeadm.ts';
import { nodeImage } from '../../../tools/kind/node-image.ts';
import { wantsPrebuilt } from '../../../tools/kubernetes/prebuilt.ts';
import { kernelDatapath } from '../../support/bed/datapath.ts';
import type { Host } from './host.ts';
import { progress, runAloud, until } from './progress.ts';

export const clusterName = 'subnetes';
export const controlPlane = 'subnetes-control-plane';
export const worker = 'subnetes-worker';
/** The machine that joins, leaves and joins again. The constant traffic does not pass it. */
export const spare = 'subnetes-worker2';
export const machines: readonly string[] = [controlPlane, worker, spare];

/** kubeadm's preflight checks judge the host's kernel and pull images. kind leaves them out too. */
const skipPreflight = '--skip-phases=preflight';

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

/** Returns the tag and the ID of an archive's image. */
export async function imageIn(archive: string): Promise<{ readonly tag: string; readonly id: string }> {
  const { stdout } = await run('tar', ['-xOf', archive, 'manifest.json']);
  const [image] = JSON.parse(stdout) as [{ readonly Config: string; readonly RepoTags: readonly [string] }];
  return { tag: image.RepoTags[0], id: `sha256:${image.Config.replace('.json', '')}` };
}

export class KindCluster {
  readonly host: Host;

  constructor(host: Host) {
    this.host = host;
  }

  /** Lets kind create a cluster of two nodes, and starts the spare machine beside it. */
  async create(): Promise<void> {
    const image = await nodeImage(progress);
    progress("loading kind's node image");
    await this.host.run(['podman', 'load', '--input', image.archive]);
    const config = join(this.host.directory, 'kind.yaml');
    const template = await readFile(pathOf('kind.yaml'), 'utf8');
    // Version 0.4.0 can't read the compressed watches of Kubernetes 1.37. The story's second cluster has them.
    const gates = wantsPrebuilt() ? {} : { WatchListCompression: false };
    await writeFile(
      config,
      template.replace('FEATURE_GATES', JSON.stringify(gates)).replace('PATCHES', JSON.stringify(pathOf('patches'))),
    );
    const flags = [`--name=${clusterName}`, `--image=${image.name}`, `--config=${config}`, '--retain'];
    await runAloud(this.host.enter, ['kind', 'create', 'cluster', ...flags]);
    await this.host.run([
      ...['podman', 'run', '--detach', '--tty', `--name=${spare}`, `--hostname=${spare}`, '--network=kind'],
      ...['--privileged', '--cgroupns=private', '--tmpfs=/tmp', '--tmpfs=/run', '--env=container=podman'],
      ...[`--volume=${spare}:/var:suid,exec,dev`, '--volume=/lib/modules:/lib/modules:ro'],
      // With these labels, kind counts the machine as a node and deletes it with the cluster.
      ...[`--label=io.x-k8s.kind.cluster=${clusterName}`, '--label=io.x-k8s.kind.role=worker', image.name],
    ]);
    await this.#finishBoot();
  }

  /** Runs a command as root on a machine, and returns its standard output. */
  on(machine: string, ...command: readonly string[]): Promise<string> {
    return this.host.run(['podman', 'exec', machine, ...command]);
  }

  async write(machine: string, path: string, input: string): Promise<void> {
    const write = ['sh', '-ec', 'mkdir -p "$(dirname "$0")"; cat >"$0"', path];
    await this.host.run(['podman', 'exec', '--interactive', machine, ...write], { input });
  }

  kubectl(...args: readonly string[]): Promise<string> {
    return this.host.run(['kubectl', ...args]);
  }

  /** Returns the words that a JSONPath selects in what `kubectl get` finds. */
  async get(jsonPath: string, ...args: readonly string[]): Promise<readonly string[]> {
    return (await this.kubectl('get', ...args, `--output=jsonpath={${jsonPath}}`)).match(/\S+/g) ?? [];
  }

  async apply(...items: readonly object[]): Promise<void> {
    const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    await this.host.run(['kubectl', 'apply', '--filename=-'], { input });
  }

  nodes(): Promise<readonly string[]> {
    return this.get('.items[*].metadata.name', 'nodes');
  }

  async addressOf(machine: string): Promise<string> {
    const format = '--format={{.NetworkSettings.Networks.kind.IPAddress}}';
    return (await this.host.run(['podman', 'container', 'inspect', format, machine])).trim();
  }

  async loadImages(archives: readonly string[], onto: readonly string[] = machines): Promise<void> {
    // This takes less processor time than "kind load", which the chapter about "make kind" runs.
    const load = 'podman exec --interactive "$1" ctr --namespace=k8s.io images import --local - <"$2"';
    for (const archive of archives) {
      progress(`loading ${archive}`);
      for (const machine of onto)
        if (!(await this.#hasImage(machine, archive))) await this.host.run(['sh', '-c', load, 'sh', machine, archive]);
    }
  }

  /** Makes a new cluster with plain kubeadm, on machines that were reset. */
  async init(): Promise<void> {
    progress(`kubeadm init on ${controlPlane}`);
    const { version } = await chosenKubeadm(progress);
    const template = await readFile(pathOf('kubeadm.yaml'), 'utf8');
    await this.write(controlPlane, '/root/kubeadm.yaml', template.replace('KUBERNETES_VERSION', version));
    await this.on(controlPlane, 'kubeadm', 'init', '--config=/root/kubeadm.yaml', skipPreflight);
    await writeFile(this.host.kubeconfig, await this.on(controlPlane, 'cat', '/etc/kubernetes/admin.conf'));
    await Promise.all([this.join(worker), this.join(spare)]);
  }

  async join(machine: string): Promise<void> {
    progress(`kubeadm join on ${machine}`);
    const command = await this.on(controlPlane, 'kubeadm', 'token', 'create', '--print-join-command');
    await this.on(machine, ...command.trim().split(/\s+/), skipPreflight);
  }

  async reset(machine: string): Promise<void> {
    progress(`kubeadm reset on ${machine}`);
    await this.on(machine, 'kubeadm', 'reset', '--force');
  }

  /** Kills machines at once, and starts them again. podman gives each a new address. */
  async cutPower(victims: readonly string[] = machines): Promise<void> {
    progress(`cutting the power of ${victims.join(', ')}`);
    await this.host.run(['podman', 'kill', ...victims]);
    await this.host.run(['podman', 'wait', '--condition=exited', ...victims]);
    await this.host.run(['podman', 'start', ...victims]);
    await this.#finishBoot();
  }

  /** Whether the tag in an archive already names that image on the machine. containerd lists an image under its tags and under its ID. */
  async #hasImage(machine: string, archive: string): Promise<boolean> {
    const { tag, id } = await imageIn(archive);
    const rows = (await this.on(machine, 'ctr', '--namespace=k8s.io', 'images', 'list')).split('\n');
    const digestOf = (name: string): string | undefined =>
      rows.find((row) => row.startsWith(`${name} `))?.split(/ +/)[2];
    const tagged = digestOf(tag);
    return tagged !== undefined && tagged === digestOf(id);
  }

  async #finishBoot(): Promise<void> {
    if (!kernelDatapath)
      await this.host.run(['sh', pathOf('../../../tools/kind/finish-checksums.sh'), 'podman', ...machines]);
    await until('containerd runs on all machines', 120, async () => {
      for (const machine of machines) await this.on(machine, 'systemctl', 'is-active', 'containerd');
    });
  }
}
