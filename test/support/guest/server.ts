// A node that is a machine of its own: a guest with its own kernel, disk and systemd, on the underlay of a bed. It gets its address by DHCP.
import { existsSync } from 'node:fs';
import { appendFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../../tools/command.ts';
import { containerRuntime } from '../../../tools/container-runtime.ts';
import type { GuestKernel } from '../../../tools/guest-kernel/build.ts';
import { kubernetesBinary } from '../../../tools/kubernetes/build.ts';
import type { Bed } from '../bed/bed.ts';
import { clusterDnsAddress } from '../bed/kubelet.ts';
import { nameClockSpeed } from '../bed/machine.ts';
import { Daemon, tail } from '../bed/processes.ts';
import { eventually } from '../packets/traffic.ts';
import { layCable, startGuest } from './guest.ts';

/** What a {@link Server} is made of. */
export interface ServerOptions {
  readonly bed: Bed;
  /** From 1 on: server 1 is node n1 at 172.30.0.11. */
  readonly number: number;
  readonly kernel: GuestKernel;
  /** The disk that it starts with a copy of. */
  readonly disk: string;
}

/** A name that the DNS server of the underlay knows. */
export const outsideName = 'www.outside.example';

/** A server. */
export class Server {
  readonly name: string;
  readonly address: string;
  readonly mac: string;
  readonly #options: ServerOptions;
  readonly #directory: string;
  readonly #cable: string;
  #guest: Daemon | undefined;
  #commands = 0;

  private constructor(options: ServerOptions, cable: string) {
    this.#options = options;
    this.#cable = cable;
    this.name = `n${options.number}`;
    this.address = `172.30.0.${10 + options.number}`;
    this.mac = `02:00:00:00:01:0${options.number}`;
    this.#directory = join(options.bed.directory, this.name);
  }

  /** Makes one and plugs it in. It is still off. */
  static async create(options: ServerOptions): Promise<Server> {
    const { bed, number, disk } = options;
    const server = new Server(options, await layCable(bed.manifest, bed.underlay, `u-n${number}`));
    await run('ip', ['-n', bed.underlay, 'link', 'set', `u-n${number}`, 'master', 'br-ul']);
    await mkdir(server.#file('job'), { recursive: true });
    await run('mkfifo', [server.#file('input')]);
    await run('cp', ['--sparse=always', disk, server.#file('disk')]);
    return server;
  }

  /** Starts the DHCP and DNS server of the underlay, on its router. */
  static async serveAddresses(bed: Bed, servers: readonly Server[]): Promise<void> {
    const { netns, addresses } = bed.external.underlayHost;
    await Daemon.start({
      name: 'dnsmasq',
      manifest: bed.manifest,
      netns,
      command: [
        ...['dnsmasq', '--no-daemon', '--conf-file=/dev/null', '--no-resolv', '--no-hosts', '--leasefile-ro'],
        ...[
          '--dhcp-authoritative',
          '--dhcp-range=172.30.0.0,static,2m',
          `--host-record=${outsideName},${addresses[0]}`,
        ],
        ...servers.map(({ mac, address, name }) => `--dhcp-host=${mac},${address},${name}`),
      ],
      ready: { kind: 'line', pattern: /DHCP, static leases only/ },
    });
  }

  /** Boots it, and waits until it has its address. */
  async powerOn(parameters: readonly string[] = []): Promise<void> {
    const { bed, kernel, number } = this.#options;
    await rm(this.#file('job/listening'), { force: true });
    this.#guest = await startGuest({
      manifest: bed.manifest,
      kernel,
      directory: this.#directory,
      cable: this.#cable,
      mac: this.mac,
      core: (number - 1) % 2,
      gigabytes: 4,
      input: this.#file('input'),
      parameters: [
        ...[`ubd0=${this.#file('disk')}`, 'root=/dev/ubda', 'rw', `systemd.hostname=${this.name}`],
        ...[`JOB=${this.#file('job')}`, ...parameters],
      ],
    });
    await this.#until('it has booted', 120, async () => existsSync(this.#file('job/listening')));
    await this.shell('/usr/lib/systemd/systemd-networkd-wait-online --ipv4 --interface=vec0');
  }

  /** Shuts it down in order, and boots it again. */
  async reboot(parameters: readonly string[] = []): Promise<void> {
    await this.#send('systemctl poweroff');
    await eventually(`${this.name} is off`, 180, async () => this.#guest?.running === false);
    await this.powerOn(parameters);
  }

  /** Runs a bash script as root, and returns what it printed. The host's files are below /host. */
  async shell(script: string, seconds = 120): Promise<string> {
    const stem = await this.#send(script);
    const read = (ending: string) => readFile(`${stem}.${ending}`, 'utf8').catch(() => '');
    const code = await this.#until(script, seconds, async () => /^(\d+)\n/.exec(await read('code'))?.[1]);
    if (code !== '0') throw new Error(`${this.name}: ${script}: exit code ${code}: ${await read('out')}`);
    return (await read('out')).trim();
  }

  /** Installs containerd and the kubelet. containerd gets no configuration, and the kubelet only what kubeadm would tell it. */
  async joinCluster(): Promise<void> {
    const { bed } = this.#options;
    const [kubelet, { kubeconfig, certificate }] = await Promise.all([
      kubernetesBinary('kubelet'),
      bed.kube.kubeletCredentials({ name: this.name, address: { ipv4: this.address } }),
    ]);
    const configuration = {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      authentication: { x509: { clientCAFile: '/etc/kubernetes/ca.crt' } },
      clusterDomain: 'cluster.local',
      clusterDNS: [clusterDnsAddress],
      resolvConf: '/run/systemd/resolve/resolv.conf',
    };
    await this.installKubelet(kubelet, [
      '--config /etc/kubernetes/kubelet.json',
      '--kubeconfig /etc/kubernetes/kubelet.conf',
    ]);
    await this.importImage(bed.images.archive);
    await this.useSandboxImage(bed.images.pause);
    await this.shell(`
      mkdir /etc/kubernetes
      cp /host${certificate.ca} /etc/kubernetes/ca.crt
      cp /host${kubeconfig} /etc/kubernetes/kubelet.conf
      echo '${JSON.stringify(configuration)}' >/etc/kubernetes/kubelet.json
      systemctl start kubelet`);
    await bed.kubectl('wait', '--for=create', '--timeout=120s', `node/${this.name}`);
  }

  /** Installs containerd and a kubelet as services, and starts containerd. */
  async installKubelet(kubelet: string, flags: readonly string[]): Promise<void> {
    const { bin } = await containerRuntime();
    const kubeletCommand = `kubelet ${flags.join(' ')} \\$KUBELET_KUBEADM_ARGS \\$KUBELET_EXTRA_ARGS`;
    const kubeletSettings = [
      'EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env',
      'EnvironmentFile=-/etc/default/kubelet',
      `ExecStartPre=sh -c '${nameClockSpeed}'`,
    ];
    const unit = (name: string, command: string, more = ''): string => `cat >/etc/systemd/system/${name}.service <<END
[Unit]
Wants=network-online.target
After=network-online.target
[Service]
ExecStart=/usr/local/bin/${command}
Restart=always
RestartSec=2
${more}
[Install]
WantedBy=multi-user.target
END`;
    await this.shell(`
      cp /host${kubelet} /host${bin}/{containerd,containerd-shim-runc-v2,ctr} /usr/local/bin/
      ${unit('containerd', 'containerd', 'Type=notify\nDelegate=yes\nKillMode=process')}
      ${unit('kubelet', kubeletCommand, kubeletSettings.join('\n'))}
      systemctl enable kubelet
      systemctl enable --now containerd`);
  }

  /** No registry can be reached, so an imported image gets the name that containerd asks for when it starts a sandbox. */
  async useSandboxImage(pause: string): Promise<void> {
    await this.shell(`
      name=$(containerd config default | sed -n "s/^ *sandbox = '\\(.*\\)'/\\1/p")
      [ "$name" = ${pause} ] || ctr -n k8s.io images tag --force ${pause} "$name"`);
  }

  /** Loads an archive of images into containerd. */
  async importImage(archive: string): Promise<void> {
    await this.shell(`ctr -n k8s.io images import /host${archive}`, 300);
  }

  #file(name: string): string {
    return join(this.#directory, name);
  }

  /** Returns the path of the command's files, without their endings. */
  async #send(script: string): Promise<string> {
    const id = ++this.#commands;
    await writeFile(this.#file(`job/${id}.sh`), `${script}\n`);
    if (this.#guest?.running !== true) throw new Error(`${this.name} is off`);
    await appendFile(this.#file('input'), `${id}\n`);
    return this.#file(`job/${id}`);
  }

  #until<T>(what: string, seconds: number, attempt: () => Promise<T | undefined | false>): Promise<T> {
    return eventually(`${this.name}: ${what}`, seconds, () => {
      if (this.#guest?.running === false) throw new Error(`${this.name} stopped:\n${tail(this.#guest.logFile, 60)}`);
      return attempt();
    });
  }
}
