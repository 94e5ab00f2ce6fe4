// A cluster that the real kubeadm makes of two servers, with kube-proxy and CoreDNS. n1 has the control plane. It has no pod network yet.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { type ContainerImages, containerImages } from '../../../tools/images.ts';
import { kubeadmPrograms, kubeadmVersion } from '../../../tools/kind/kubeadm.ts';
import { systemImages } from '../../../tools/kind/system-images.ts';
import { kubectlProgram } from '../../../tools/kubectl.ts';
import { patient } from '../../../tools/patience.ts';
import { Bed } from '../bed/bed.ts';
import type { External } from '../bed/external.ts';
import { freePorts } from '../bed/free-ports.ts';
import { Daemon } from '../bed/processes.ts';
import { kubeadmFiles, settingsFolder } from './kubeadm-settings.ts';
import { rareProbes } from './rare-probes.ts';
import type { Server } from './server.ts';
import { bootServers } from './servers.ts';

const apiPort = 6443;

/** The files that kubeadm writes for the kubelet. */
const kubeletFlags = [
  '--bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf',
  '--kubeconfig /etc/kubernetes/kubelet.conf',
  '--config /var/lib/kubelet/config.yaml',
];

/** A running cluster. */
export class KubeadmCluster {
  readonly servers: readonly [Server, Server];
  readonly images: ContainerImages;
  readonly external: External;
  /** Path of the administrator's kubeconfig on the host. */
  readonly kubeconfig: string;
  readonly #bed: Bed;

  private constructor(bed: Bed, servers: readonly [Server, Server], images: ContainerImages) {
    this.#bed = bed;
    this.servers = servers;
    this.images = images;
    this.external = bed.external;
    this.kubeconfig = join(bed.directory, 'admin.conf');
  }

  /** Brings a cluster up. `prepare` is what the admin does on each server before kubeadm runs there. */
  static async up(prepare: (server: Server) => Promise<unknown>, log: (line: string) => void): Promise<KubeadmCluster> {
    const programs = await kubeadmPrograms(log);
    const system = await systemImages({ version: kubeadmVersion, folder: programs }, log);
    const images = await containerImages(log);
    const bed = await Bed.up({ nodes: 0, external: true });
    try {
      const [first, second] = (await bootServers(bed, 2, log)) as readonly [Server, Server];
      const cluster = new KubeadmCluster(bed, [first, second], images);
      await Promise.all(
        cluster.servers.map(async (server) => {
          await server.installKubelet(join(programs, 'kubelet'), kubeletFlags);
          for (const archive of [images.archive, system.everyNode]) await server.importImage(archive);
          await server.useSandboxImage(system.pause);
          await server.shell(`
            cp /host${programs}/kubeadm /usr/local/bin/
            echo net.ipv4.ip_forward=1 net.ipv6.conf.default.forwarding=1 | xargs -n1 >/etc/sysctl.d/kubeadm.conf
            sysctl -p /etc/sysctl.d/kubeadm.conf`);
          await prepare(server);
        }),
      );
      await first.importImage(system.controlPlane);
      log('kubeadm init …');
      await cluster.#init(first);
      await cluster.kubectl('create', '--validate=false', '-f', await cluster.manifest('probes', rareProbes));
      log('kubeadm join …');
      await cluster.join(second);
      return cluster;
    } catch (error) {
      await bed.down();
      throw error;
    }
  }

  /** Runs `kubeadm join` on a server, with its preflight checks. */
  async join(server: Server): Promise<void> {
    const command = await this.servers[0].shell(
      'kubeadm token create --print-join-command --kubeconfig /etc/kubernetes/admin.conf',
    );
    await server.shell(command.slice(command.indexOf('kubeadm join')), 300);
  }

  /** Runs kubectl as the administrator, and returns what it printed. */
  async kubectl(...args: readonly string[]): Promise<string> {
    const own = [`--kubeconfig=${this.kubeconfig}`, `--cache-dir=${join(this.#bed.directory, 'kubectl')}`];
    const words = args.map((word) => word.replace(/(?<=^--timeout=)\d+/, (time) => String(patient(Number(time)))));
    return (await run(await kubectlProgram(), [...own, ...words], { timeout: 300_000 })).stdout;
  }

  /** Writes objects into a file for `kubectl -f`, and returns its path. */
  async manifest(name: string, items: readonly unknown[]): Promise<string> {
    const path = join(this.#bed.directory, `${name}.json`);
    await writeFile(path, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    return path;
  }

  down(): Promise<void> {
    return this.#bed.down();
  }

  async #init(server: Server): Promise<void> {
    const endpoint = `${server.address}:${apiPort}`;
    for (const [name, text] of Object.entries(kubeadmFiles(endpoint)))
      await server.shell(`mkdir -p ${settingsFolder}; cat >${settingsFolder}/${name} <<'END'\n${text}\nEND`);
    await server.shell(`kubeadm init --config ${settingsFolder}/init.yaml --skip-token-print`, 900);
    const [port] = await freePorts();
    const relay = fileURLToPath(new URL('../bed/relay.js', import.meta.url));
    await Daemon.start({
      name: 'admin-relay',
      manifest: this.#bed.manifest,
      netns: this.#bed.underlay,
      command: [
        process.execPath,
        relay,
        `/proc/${process.pid}/ns/net`,
        '127.0.0.1',
        `${port}`,
        server.address,
        `${apiPort}`,
      ],
      ready: { kind: 'line', pattern: /relaying/ },
    });
    const kubeconfig = await server.shell('cat /etc/kubernetes/admin.conf');
    await writeFile(this.kubeconfig, kubeconfig.replace(endpoint, `127.0.0.1:${port}`), { mode: 0o600 });
  }
}
