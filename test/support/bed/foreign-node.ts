// A node without OVN: a network namespace on the underlay, with a Node object and pods on a bridge. `runAgent` stands in for Flannel or
// OVN-Kubernetes' agent: it makes a Linux VXLAN device and learns of other nodes only from their Node objects. It shares no code with the product.
import { run } from '../../../tools/command.ts';
import { eventually, inNamespace, type Runner } from '../packets/traffic.ts';
import type { Bed } from './bed.ts';
import type { RunningPod } from './cluster.ts';
import { kernelDatapath } from './datapath.ts';

/** The program that a foreign node imitates. */
export type ImitatedAgent = 'Flannel' | 'OVNKubernetes';

/** Options of {@link ForeignNode.start}. */
export interface ForeignNodeOptions {
  /** At most 12 characters. */
  readonly name: string;
  /** Host part of its underlay address, from 21 on. */
  readonly host: number;
  /** A /24. */
  readonly podCidr: string;
  /** The labels of its Node; absent: those of a Windows node. `false`: it has no Node, as a hardware VTEP. */
  readonly labels?: Readonly<Record<string, string>> | false;
}

/** Where another node takes VXLAN for a range. */
export interface VxlanRoute {
  readonly cidr: string;
  readonly address: string;
  readonly mac: string;
}

type Node = {
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
  readonly spec: { readonly podCIDR?: string };
  readonly status: { readonly addresses?: readonly { readonly type: string; readonly address: string }[] };
};

const flannel = 'flannel.alpha.coreos.com/';
const ovn = 'k8s.ovn.org/hybrid-overlay-';
const vnis = { Flannel: 4096, OVNKubernetes: 4097 } as const;

/** Gives a Node its range, as kube-controller-manager does. It can't be changed afterwards. */
export async function givePodCidr(bed: Bed, node: string, podCIDR: string): Promise<void> {
  await bed.kube.api.call('PATCH', `/api/v1/nodes/${node}`, { spec: { podCIDR, podCIDRs: [podCIDR] } });
}

/** A running foreign node. */
export class ForeignNode {
  readonly name: string;
  readonly netns: string;
  /** Its IPv4 address on the underlay, at eth0. */
  readonly address: string;
  readonly podCidr: string;
  /** Sends packets from the node. */
  readonly from: Runner;
  readonly #bed: Bed;
  #pods = 0;

  private constructor(bed: Bed, { name, host, podCidr }: ForeignNodeOptions) {
    this.#bed = bed;
    this.name = name;
    this.netns = `${bed.manifest.prefix}-${name}`;
    this.address = `172.30.0.${host}`;
    this.podCidr = podCidr;
    this.from = inNamespace(this.netns);
  }

  /** Makes the namespace and the Node. No agent runs there yet. */
  static async start(bed: Bed, options: ForeignNodeOptions): Promise<ForeignNode> {
    const node = new ForeignNode(bed, options);
    const { name, netns, address, podCidr } = node;
    bed.manifest.recordNetns(netns);
    await ip(
      undefined,
      `netns add ${netns}`,
      `link add u-${name} netns ${bed.underlay} type veth peer name eth0 netns ${netns}`,
    );
    await ip(bed.underlay, `link set u-${name} master br-ul up`);
    await ip(netns, 'link set lo up', 'link set eth0 up', `address add ${address}/24 dev eth0`);
    await ip(netns, 'link add cni0 up mtu 1450 type bridge', `address add ${node.#at(1)}/24 dev cni0`);
    await run('sysctl', ['-qw', 'net.ipv4.ip_forward=1'], { netns });
    await Promise.all([computeChecksums(bed.underlay, `u-${name}`), computeChecksums(netns, 'eth0')]);
    const { labels = { 'kubernetes.io/os': 'windows' } } = options;
    if (labels === false) return node;
    await bed.kube.api.call('POST', '/api/v1/nodes', {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels },
      spec: { podCIDR: podCidr, podCIDRs: [podCidr] },
      status: { addresses: [{ type: 'InternalIP', address }], conditions: [{ type: 'Ready', status: 'True' }] },
    });
    return node;
  }

  /** Does once what the agent does: makes the device with a MAC address, announces it, and waits until it knows the routes to some nodes. */
  async runAgent(agent: ImitatedAgent, mac: string, others: readonly string[]): Promise<void> {
    const { api } = this.#bed.kube;
    const nodeNamed = (name: string) => api.call<Node>('GET', `/api/v1/nodes/${name}`);
    if (agent === 'OVNKubernetes')
      await eventually(`Node ${this.name} is told its range`, 30, async () => {
        return (await nodeNamed(this.name)).metadata.annotations?.[`${ovn}node-subnet`] === this.podCidr;
      });
    const routes = await eventually(`${others.join(' and ')} are announced to ${agent}`, 60, async () => {
      const found = (await Promise.all(others.map(nodeNamed))).flatMap((node) => routeTo(agent, node) ?? []);
      return found.length === others.length && found;
    });
    await this.makeDevice(vnis[agent], mac, routes);
    const annotations =
      agent === 'Flannel'
        ? {
            [`${flannel}public-ip`]: this.address,
            [`${flannel}backend-type`]: 'vxlan',
            [`${flannel}backend-data`]: JSON.stringify({ VNI: vnis.Flannel, VtepMAC: mac }),
            [`${flannel}kube-subnet-manager`]: 'true',
          }
        : // As Windows writes it.
          { [`${ovn}distributed-router-gateway-mac`]: mac.toUpperCase().replaceAll(':', '-') };
    await api.call('PATCH', `/api/v1/nodes/${this.name}`, { metadata: { annotations } });
  }

  /** Makes the device vx0 on UDP port 4789, in place of an earlier one. */
  async makeDevice(vni: number, mac: string, routes: readonly VxlanRoute[]): Promise<void> {
    const { netns } = this;
    if ((await this.from('ip', ['link', 'show', 'type', 'vxlan'])).stdout.includes('vx0'))
      await ip(netns, 'link delete vx0');
    const nextHop = ({ cidr }: VxlanRoute) => cidr.replace(/\/.*/, '');
    await ip(
      netns,
      `link add vx0 address ${mac} mtu 1450 up type vxlan id ${vni} dstport 4789 local ${this.address} nolearning`,
      `address add ${this.#at(0)}/32 dev vx0`,
      ...routes.map((route) => `neigh add ${nextHop(route)} lladdr ${route.mac} dev vx0 nud permanent`),
      ...routes.map((route) => `route add ${route.cidr} via ${nextHop(route)} dev vx0 onlink`),
    );
    const entries = routes.map((route) => `fdb add ${route.mac} dev vx0 dst ${route.address}\n`);
    await run('bridge', ['-batch', '-'], { netns, input: entries.join('') });
    await computeChecksums(netns, 'vx0');
  }

  /** Runs a pod on the node's bridge, and reports its address as a kubelet does. On a node without a Node it is only a host. */
  async runPod(name: string, labels: Readonly<Record<string, string>> | false = {}): Promise<RunningPod> {
    const { manifest, kube } = this.#bed;
    const number = 10 + this.#pods++;
    const [ipv4, netns] = [this.#at(number), `${this.netns}-${number}`];
    manifest.recordNetns(netns);
    await ip(
      undefined,
      `netns add ${netns}`,
      `link add pod${number} netns ${this.netns} mtu 1450 type veth peer name eth0 netns ${netns} mtu 1450`,
    );
    await ip(this.netns, `link set pod${number} master cni0 up`);
    await ip(
      netns,
      'link set lo up',
      'link set eth0 up',
      `address add ${ipv4}/24 dev eth0`,
      `route add default via ${this.#at(1)}`,
    );
    await computeChecksums(netns, 'eth0');
    const pod = { namespace: 'default', name, node: this.name, addresses: [ipv4], ipv4, ipv6: undefined, netns };
    if (labels === false) return { ...pod, uid: '', from: inNamespace(netns) };
    const pods = '/api/v1/namespaces/default/pods';
    const spec = {
      nodeName: this.name,
      containers: [{ name: 'main', image: 'none' }],
      terminationGracePeriodSeconds: 0,
    };
    const { metadata } = await kube.api.call('POST', pods, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, labels },
      spec,
    });
    await kube.api.call('PATCH', `${pods}/${name}/status`, {
      status: { phase: 'Running', podIP: ipv4, podIPs: [{ ip: ipv4 }] },
    });
    return { ...pod, uid: metadata.uid ?? '', from: inNamespace(netns) };
  }

  #at(host: number): string {
    return this.podCidr.replace(/\d+\/\d+$/, String(host));
  }
}

/** What an agent reads in another Node. */
function routeTo(agent: ImitatedAgent, { metadata: { annotations = {} }, spec, status }: Node): VxlanRoute | undefined {
  const isFlannel =
    annotations[`${flannel}kube-subnet-manager`] === 'true' && annotations[`${flannel}backend-type`] === 'vxlan';
  const [cidr, address, mac] =
    agent === 'Flannel'
      ? [
          isFlannel ? spec.podCIDR : undefined,
          annotations[`${flannel}public-ip`],
          (JSON.parse(annotations[`${flannel}backend-data`] ?? '{}') as { readonly VtepMAC?: string }).VtepMAC,
        ]
      : [
          annotations[`${ovn}node-subnet`],
          status.addresses?.find(({ type }) => type === 'InternalIP')?.address,
          annotations[`${ovn}distributed-router-gateway-mac`],
        ];
  return cidr && address && mac ? { cidr, address, mac } : undefined;
}

const ip = (netns: string | undefined, ...commands: readonly string[]) =>
  run('ip', [...(netns === undefined ? [] : ['-n', netns]), '-batch', '-'], { input: `${commands.join('\n')}\n` });

/** The userspace datapath passes on unfinished checksums, which the receiving kernel then drops. */
async function computeChecksums(netns: string, device: string): Promise<void> {
  if (!kernelDatapath) await run('ethtool', ['-K', device, 'tx', 'off'], { netns });
}
