// A virtual machine as KubeVirt connects it with bridge binding, without a hypervisor: a network namespace that has the MAC and addresses of the
// pod which runs it. The launcher in the pod puts eth0 into a bridge with the machine's own link, and gives eth0 another MAC.
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { inNamespace, type Runner } from './traffic.ts';

const dhcpClient = fileURLToPath(new URL('dhcp-client.py', import.meta.url));

/** What a DHCP server told the machine. */
export interface Lease {
  readonly address: string;
  readonly netmask: string;
  readonly router?: string;
  readonly hostname?: string;
  readonly domain?: string;
  readonly server: string;
  readonly mtu: number;
  /** Each as `10.96.0.0/16 10.1.0.1`. */
  readonly routes: readonly string[];
}

/** QEMU announces a machine that has moved by RARP (RFC 903), from the machine's MAC and without addresses. */
const announcement = `
import socket
link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
link.bind(("eth0", 0))
mac = link.getsockname()[4]
request = bytes.fromhex("8035" "0001" "0800" "0604" "0003")
link.send(b"\\xff" * 6 + mac + request + mac + bytes(4) + mac + bytes(4))
`;

/** Asks for an address by DHCP from an interface. */
export async function askForAddress(from: Runner, device = 'eth0'): Promise<Lease> {
  const { stdout } = await from('/usr/bin/python3', [dhcpClient, device], { timeout: 60_000 });
  return JSON.parse(stdout) as Lease;
}

/** A running machine. */
export class VirtualMachine {
  readonly netns: string;
  readonly from: Runner;
  readonly #mac: string;
  /** Its addresses with prefix length, and the router of each family. */
  #addresses: readonly string[] = [];
  #routers: readonly string[] = [];

  private constructor(netns: string, mac: string) {
    this.netns = netns;
    this.from = inNamespace(netns);
    this.#mac = mac;
  }

  /** @param mac that of the pod's eth0 */
  static async create(manifest: BedLedger, name: string, mac: string): Promise<VirtualMachine> {
    const netns = `${manifest.prefix}-${name}`;
    manifest.recordNetns(netns);
    await run('ip', ['netns', 'add', netns]);
    await run('ip', ['-n', netns, 'link', 'set', 'lo', 'up']);
    return new VirtualMachine(netns, mac);
  }

  /** What the launcher does in a pod before the machine runs there. From then on the pod itself has no address. */
  static async prepare(pod: string): Promise<void> {
    const lines = [
      'address flush dev eth0',
      'link set eth0 address 0a:00:00:00:00:01',
      'link add k6t-eth0 type bridge',
      'link set eth0 master k6t-eth0',
      'link set k6t-eth0 up',
    ];
    await run('ip', ['-n', pod, '-batch', '-'], { input: `${lines.join('\n')}\n` });
  }

  /** The same for the binding masquerade with one listed port. The pod keeps its addresses, and the guest is 10.0.2.2 behind 10.0.2.1. */
  static async prepareMasquerade(pod: string, port: number): Promise<void> {
    const lines = [
      'ip link add k6t-eth0 address 02:00:00:00:00:00 up type bridge',
      'ip address add 10.0.2.1/24 dev k6t-eth0',
      'sysctl -q net.ipv4.ip_forward=1',
      'nft -f -',
    ];
    const input = `table ip nat {
      chain prerouting { type nat hook prerouting priority -100; iifname eth0 tcp dport ${port} dnat to 10.0.2.2; }
      chain postrouting { type nat hook postrouting priority 100; ip saddr 10.0.2.2 masquerade; }
    }\n`;
    await run('sh', ['-ec', lines.join('\n')], { netns: pod, input });
  }

  /** Connects the machine in a prepared pod; it has its addresses at once if it had them before. */
  async connect(pod: string): Promise<void> {
    const lines = [
      `link add eth0 address ${this.#mac} mtu 1400 type veth peer name tap0 netns ${pod}`,
      ...this.#addresses.map((cidr) => `address add ${cidr} dev eth0${cidr.includes(':') ? ' nodad' : ''}`),
      'link set eth0 up',
      ...this.#routers.map((router) => `route replace default via ${router}`),
    ];
    await run('ip', ['-n', pod, 'link', 'show', 'k6t-eth0']);
    await run('ip', ['-n', this.netns, '-batch', '-'], { input: `${lines.join('\n')}\n` });
    await run('ip', ['-n', pod, 'link', 'set', 'tap0', 'master', 'k6t-eth0', 'up']);
    // Open vSwitch's userspace datapath does not complete checksums.
    await this.from('ethtool', ['-K', 'eth0', 'tx', 'off']);
  }

  /** Moves the running machine: it vanishes in one pod, appears in the other, and announces itself. */
  async move(to: string): Promise<void> {
    await this.moveSilently(to);
    await this.from('/usr/bin/python3', ['-c', announcement]);
  }

  /** Moves the machine as the network sees it with masquerade and passt: no announcement leaves the pod. */
  async moveSilently(to: string): Promise<void> {
    await run('ip', ['-n', this.netns, 'link', 'delete', 'eth0']);
    await this.connect(to);
  }

  /** Gets an address by DHCP. */
  askForAddress(): Promise<Lease> {
    return askForAddress(this.from);
  }

  /** Gives the machine addresses with prefix length, and the routers that it leaves by. */
  async configure(addresses: readonly string[], routers: readonly string[]): Promise<void> {
    this.#addresses = addresses;
    this.#routers = routers;
    const lines = [
      ...addresses.map((cidr) => `address add ${cidr} dev eth0${cidr.includes(':') ? ' nodad' : ''}`),
      ...routers.map((router) => `route replace default via ${router}`),
    ];
    await run('ip', ['-n', this.netns, '-batch', '-'], { input: `${lines.join('\n')}\n` });
  }
}
