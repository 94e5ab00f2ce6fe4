// The machine on which podman and kind run. It has its own network, mounts, processes and control groups, and no route to anywhere.
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type RunOptions, run, searchPath } from '../../../tools/command.ts';
import { helmBinary } from '../../../tools/helm/build.ts';
import { kindBinary } from '../../../tools/kind/build.ts';
import { chosenKubeadm } from '../../../tools/kind/kubeadm.ts';
import { installPackages } from '../../../tools/packages.ts';
import { BedLedger } from '../../support/bed/bed-ledger.ts';
import { Machine } from '../../support/bed/machine.ts';
import { progress } from './progress.ts';

const packages = [
  'podman',
  'netavark',
  'aardvark-dns',
  'iptables',
  'ethtool',
  'catatonit',
  'runc',
  'curl',
  'docker-registry',
  'skopeo',
];
const keptLabel = 'lifecycle';

/** The host's address in the first network that podman creates. podman's name server listens there. */
export const bridgeAddress = '10.89.0.1';

const quote = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

export class Host {
  /** The folder that holds all of the host's files. It has the same path inside and outside. */
  readonly directory: string;
  /** A script that runs its arguments on the host, or a shell without any. */
  readonly enter: string;
  readonly kubeconfig: string;
  /** The first folder of the host's search path. */
  readonly bin: string;
  readonly #ledger: BedLedger;

  private constructor(ledger: BedLedger) {
    this.#ledger = ledger;
    this.directory = ledger.directory;
    this.enter = join(ledger.directory, 'enter');
    this.kubeconfig = join(ledger.directory, 'kubeconfig');
    this.bin = join(ledger.directory, 'local/bin');
  }

  /** Returns the host that an earlier run has kept, if it still runs. */
  static kept(): Host | undefined {
    const ledger = BedLedger.leftovers({ label: keptLabel }).find((each) => each.processes().length > 0);
    return ledger && new Host(ledger);
  }

  /** Installs what is missing, and starts a host. It ends with this process, unless {@link keep} is called. */
  static async start(): Promise<Host> {
    await installPackages(progress, packages);
    const programFolders = [
      dirname(await kindBinary(progress)),
      dirname(await helmBinary(progress)),
      (await chosenKubeadm(progress)).folder,
    ];
    const host = new Host(BedLedger.create());
    await mkdir(host.bin, { recursive: true });
    await host.#writeEnterScript(await host.#boot(), programFolders);
    await host.#configure();
    return host;
  }

  /** Runs a command on the host, and returns its standard output. */
  async run(command: readonly string[], options: RunOptions = {}): Promise<string> {
    return (await run(this.enter, command, { timeout: 300_000, ...options })).stdout;
  }

  /** Starts a program that ends with the host at the latest, and returns its process id there. It logs to NAME.log in the host's folder. */
  async startServer(name: string, command: readonly string[]): Promise<number> {
    const log = join(this.directory, `${name}.log`);
    return Number(await this.run(['sh', '-c', 'setsid "$@" </dev/null >"$0" 2>&1 & echo $!', log, ...command]));
  }

  keep(): void {
    this.#ledger.recordKept(keptLabel);
  }

  /** Ends all processes of the host, and removes its namespaces, control groups and files. */
  async remove(): Promise<void> {
    try {
      // Nodes can take longer to die than the ledger waits.
      await this.run(['podman', 'rm', '--all', '--force', '--time=0']);
    } finally {
      await this.#ledger.remove();
    }
  }

  async #boot(): Promise<Machine> {
    const { directory } = this;
    const netns = `${this.#ledger.prefix}-host`;
    this.#ledger.recordNetns(netns);
    await run('ip', ['netns', 'add', netns]);
    // podman keeps its locks and temporary files in the first two. kind mounts the third, which a kernel without modules lacks.
    const folders = ['/dev/shm', '/var/tmp', ...(existsSync('/lib/modules') ? [] : ['/usr/lib/modules'])];
    const binds = Object.fromEntries(folders.map((folder) => [folder, join(directory, 'disk', folder)]));
    return Machine.boot({ manifest: this.#ledger, name: 'kind-host', netns, directory, binds });
  }

  /** The script starts from an empty environment, because kind and podman would hand the caller's proxies to the nodes. */
  async #writeEnterScript(machine: Machine, programFolders: readonly string[]): Promise<void> {
    const variables = [
      `PATH=${[this.bin, ...programFolders, dirname(process.execPath), searchPath].join(':')}`,
      `HOME=${this.directory}`,
      `KUBECONFIG=${this.kubeconfig}`,
      'KIND_EXPERIMENTAL_PROVIDER=podman',
    ];
    const enter = machine.daemonCommand(['env', '-i']).map(quote).join(' ');
    const lines = [
      '#!/bin/sh',
      '[ $# -gt 0 ] || set -- env TERM="$TERM" bash',
      `exec ${enter} -C "$PWD" ${variables.map(quote).join(' ')} "$@"`,
    ];
    await writeFile(this.enter, `${lines.join('\n')}\n`, { mode: 0o700 });
  }

  async #configure(): Promise<void> {
    const files = {
      '/etc/resolv.conf': 'nameserver 127.0.0.1\n',
      '/etc/containers/storage.conf':
        '[storage]\ndriver = "overlay"\ngraphroot = "/var/lib/containers/storage"\nrunroot = "/run/containers/storage"\n',
      '/etc/containers/containers.conf': await podmanSettings(),
    };
    // This hides the networks of this machine's own podman.
    await this.run(['mount', '--mkdir', '-t', 'tmpfs', 'networks', '/etc/containers/networks']);
    for (const [path, input] of Object.entries(files))
      await this.run(['sh', '-ec', 'rm -f "$1"; cat >"$1"', 'sh', path], { input });
    await this.run(['ip', 'link', 'set', 'lo', 'up']);
    // The bridge between the nodes is a plain switch.
    await this.run(['sysctl', '-ew', 'net.bridge.bridge-nf-call-iptables=0', 'net.bridge.bridge-nf-call-ip6tables=0']);
  }
}

/** Without these settings podman would give the nodes public name servers, and raise limits, which needs CAP_SYS_RESOURCE. */
async function podmanSettings(): Promise<string> {
  const limits = await readFile('/proc/self/limits', 'utf8');
  const hardLimit = (name: string): string => new RegExp(`^Max ${name} +\\S+ +(\\d+)`, 'm').exec(limits)?.[1] ?? '-1';
  const files = hardLimit('open files');
  const processes = hardLimit('processes');
  return `[containers]
log_driver = "k8s-file"
pids_limit = 0
dns_servers = ["${bridgeAddress}"]
base_hosts_file = "none"
default_ulimits = ["nofile=${files}:${files}", "nproc=${processes}:${processes}"]
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
[network]
network_backend = "netavark"
`;
}
