// A node with the real programs of firewalls, between a pod and a host outside. The programs are unpacked, never installed: they exist only
// in the node's own mount namespace, and end with its process namespace.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { KernelObject } from '../../../../../src/kernel/objects.ts';
import { DebianPrograms } from '../../../../../tools/debian-programs.ts';
import { makeNetns, type TestNetns } from '../netns.ts';
import type { Request, Status } from './reconciler-process.ts';

/** Lays the packages in `$1` under the machine's own files. */
const mounts = `
  mount -t tmpfs run /run; mount -t tmpfs log /var/log
  for folder in usr etc; do
    mkdir /run/$folder /run/$folder-work
    mount -t overlay $folder -o lowerdir=/$folder:$1/$folder,upperdir=/run/$folder,workdir=/run/$folder-work /$folder
  done
  cp -an $1/lib/. /usr/lib/ || true
  for name in {iptables,ip6tables}{,-save,-restore}; do ln -sf xtables-nft-multi /usr/sbin/$name; done
  echo mounted; exec cat`;

/** The ends of the node's links, with the last part of their addresses. */
export const addresses = {
  node: ['192.0.2.11', '2001:db8::11'],
  outside: ['192.0.2.1', '2001:db8::1'],
  router: ['10.1.0.1', 'fd01::1'],
  pod: ['10.1.0.5', 'fd01::5'],
} as const;

/** The node, with a reconciler in it. */
export class FirewalledNode {
  readonly node = makeNetns();
  readonly pod = makeNetns();
  readonly outside = makeNetns();
  readonly #children: ChildProcess[] = [];
  #reconciler: ChildProcess | undefined;
  #enter: readonly string[] = [];

  async start(): Promise<void> {
    const { tree } = await DebianPrograms.of('firewalls');
    this.#connect('ovn0', addresses.router, this.pod, addresses.pod);
    this.#connect('eth0', addresses.node, this.outside, addresses.outside);
    this.node.exec('sysctl', '-qw', 'net.ipv4.ip_forward=1', 'net.ipv6.conf.all.forwarding=1');
    const unshare = [
      'unshare',
      '--mount',
      '--pid',
      '--kill-child',
      '--mount-proc',
      'bash',
      '-ec',
      mounts,
      'bash',
      tree,
    ];
    const first = spawn('nsenter', [`--net=${this.node.path}`, ...unshare], { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#children.push(first);
    await once(first.stdout, 'data');
    this.#enter = [
      `--target=${first.pid}`,
      '--mount',
      '--net',
      `--pid=/proc/${first.pid}/ns/pid_for_children`,
      `--wdns=${process.cwd()}`,
    ];
    const program = fileURLToPath(new URL('reconciler-process.ts', import.meta.url));
    this.#reconciler = spawn('nsenter', [...this.#enter, process.execPath, '--import', 'tsx', program], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      serialization: 'advanced',
    });
  }

  /** Runs a script on the node. */
  async sh(script: string): Promise<string> {
    return (await promisify(execFile)('nsenter', [...this.#enter, 'bash', '-ec', script])).stdout;
  }

  /** Runs a program in one of the three namespaces until the node is removed. Resolves when it prints. */
  async serve({ path }: TestNetns, ...command: readonly string[]): Promise<void> {
    const child = spawn('nsenter', [`--net=${path}`, ...command], { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#children.push(child);
    await once(child.stdout, 'data');
  }

  /** Sends a request to the reconciler's process. */
  async ask(request: Request): Promise<Status> {
    this.#reconciler!.send(request);
    return (await once(this.#reconciler!, 'message'))[0];
  }

  /** Starts a new reconciler that wants these objects, by owner. */
  async want(owners: Readonly<Record<string, readonly KernelObject[]>>): Promise<void> {
    await this.ask({ do: 'restart' });
    await this.ask({ do: 'want', wanted: { owners: new Map(Object.entries(owners)), isComplete: true } });
  }

  remove(): void {
    for (const child of this.#children) child.kill('SIGKILL');
    for (const netns of [this.node, this.pod, this.outside]) netns.remove();
  }

  #connect(device: string, near: readonly string[], other: TestNetns, far: readonly string[]): void {
    const configure = (netns: TestNetns, name: string, [ipv4, ipv6]: readonly string[], more = '') =>
      netns.exec(
        'sh',
        '-ec',
        `sysctl -qw net.ipv6.conf.${name}.accept_dad=0; ip link set lo up; ip link set ${name} up
        ip address add ${ipv4}/24 dev ${name}; ip address add ${ipv6}/64 dev ${name} nodad; ${more}`,
      );
    this.node.exec('ip', 'link', 'add', device, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', other.name);
    configure(this.node, device, near);
    configure(other, 'eth0', far, near.map((gateway) => `ip route add default via ${gateway}`).join(';'));
  }
}
