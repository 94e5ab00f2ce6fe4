// Two clusters, east and west, whose nodes have the same addresses and reach each other through one-to-one NAT. Each controller reaches the other
// API server through a relay of its own, so that a test can take that away alone.
import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { apiVersion, findCondition, type Kinds, kinds } from '../../../src/api/index.ts';
import { run } from '../../../tools/command.ts';
import { eventually } from '../packets/traffic.ts';
import { systemNamespace } from './bed-kubernetes.ts';
import { centralAddress } from './central.ts';
import { Cluster, type ClusterOptions, defaultNetworkConfig } from './cluster.ts';
import { kernelDatapath, underlayDevice } from './datapath.ts';
import { Daemon } from './processes.ts';

type Name = 'east' | 'west';
type Watched = 'RemoteCluster' | 'VpcPeering';

const numbers = { east: 1, west: 2 } as const;
const RELAY_PORT = 6444;

/** The URL at which a controller reaches the API server of the other cluster. */
export const otherServer = `https://${centralAddress.ipv4}:${RELAY_PORT}`;

/** One of the two clusters. */
export class Side {
  readonly name: Name;
  readonly otherName: Name;
  readonly cluster: Cluster;
  #relay: Daemon | undefined;

  constructor(name: Name, cluster: Cluster) {
    this.name = name;
    this.otherName = name === 'east' ? 'west' : 'east';
    this.cluster = cluster;
  }

  /** The address of a node as the other cluster sees it. */
  externalAddress(node: string): string {
    return this.cluster.bed.node(node).address.ipv4.replace('172.30.0', `198.18.${numbers[this.name]}`);
  }

  /** Writes that address into the node's NodeNetwork. */
  async declareExternalAddress(node: string): Promise<void> {
    const spec = { tunnel: { externalAddress: this.externalAddress(node) } };
    await this.cluster.bed.kube.api.call('PATCH', `/apis/${apiVersion}/nodenetworks/${node}`, { spec });
  }

  /** Lets this controller reach the other API server at {@link otherServer}. */
  async reach(other: Side): Promise<void> {
    const { manifest, underlay } = this.cluster.bed;
    const { hostname, port } = new URL(other.cluster.bed.kube.server.url);
    const program = fileURLToPath(new URL('relay.js', import.meta.url));
    const command = [process.execPath, program, `/run/netns/${underlay}`, '::', String(RELAY_PORT), hostname, port];
    this.#relay = await Daemon.start({
      name: 'other-api',
      manifest,
      command,
      ready: { kind: 'line', pattern: /relaying/ },
    });
  }

  /** Takes the other API server away from this controller. */
  async loseOther(): Promise<void> {
    await this.#relay?.kill();
  }

  /** Creates or changes the RemoteCluster for the other side. */
  async remoteCluster(spec: object = {}): Promise<void> {
    const whole = { server: otherServer, secret: `cluster-${this.otherName}`, ...spec };
    await this.cluster.apply({ apiVersion, kind: 'RemoteCluster', metadata: { name: this.otherName }, spec: whole });
  }

  /** Creates or changes one half of a peering. */
  async peer(
    name: string,
    spec: { vpc: string; peer: string; peerCidrs: readonly string[]; cidrs?: readonly string[] },
  ): Promise<void> {
    await this.cluster.apply({
      apiVersion,
      kind: 'VpcPeering',
      metadata: { name },
      spec: { cluster: this.otherName, ...spec },
    });
  }

  get<K extends Watched>(kind: K, name: string): Promise<Kinds[K]> {
    return this.cluster.bed.kube.api.call<Kinds[K]>('GET', `/apis/${apiVersion}/${kinds[kind].plural}/${name}`);
  }

  /** Waits until the condition Ready of the present generation has a reason, and returns its message. */
  async says(kind: Watched, name: string, reason: string, message = /(?:)/): Promise<string> {
    let last: Kinds[Watched] | undefined;
    const found = await eventually(`${kind} ${name} in ${this.name} says ${reason}`, 60, async () => {
      last = await this.get(kind, name);
      const ready = findCondition(last.status?.conditions, 'Ready');
      return (
        ready?.reason === reason &&
        ready.observedGeneration === last.metadata.generation &&
        message.test(ready.message) &&
        ready
      );
    }).catch(async (error: unknown) => {
      const nodes = await this.cluster.kubectl('get', 'vnode', '-o', 'jsonpath={.items[*].status.border}');
      assert.fail([error, JSON.stringify(last?.status), nodes, this.cluster.troubles()].join('\n'));
    });
    return found.message;
  }

  /** Drops UDP packets to a port between the clusters, in both directions; `undefined` ends that. */
  async block(port: number | undefined): Promise<void> {
    const rule = port === undefined ? '' : `add rule ip wan forward udp dport ${port} drop\n`;
    await run('nft', ['-f', '-'], { netns: this.cluster.bed.underlay, input: `flush chain ip wan forward\n${rule}` });
  }
}

/** Both clusters. */
export class TwoClusters {
  readonly east: Side;
  readonly west: Side;
  readonly sides: readonly [Side, Side];

  private constructor(east: Side, west: Side) {
    this.east = east;
    this.west = west;
    this.sides = [east, west];
  }

  /** Brings both up, with a network between them. They have no RemoteClusters yet. `networkConfig` adds to the usual one and the name. */
  static async up(options: Partial<Record<Name, ClusterOptions>> = {}): Promise<TwoClusters> {
    const started = await Promise.allSettled(
      (['east', 'west'] as const).map(async (name) => {
        const networkConfig = { ...defaultNetworkConfig, clusterName: name, ...(options[name]?.networkConfig || {}) };
        return new Side(name, await Cluster.up({ nodes: 1, ...options[name], networkConfig }));
      }),
    );
    const sides = started.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
    try {
      for (const each of started) if (each.status === 'rejected') throw each.reason;
      const [east, west] = sides as [Side, Side];
      const [one, other] = sides.map(({ cluster }) => cluster.bed.underlay) as [string, string];
      await run('ip', ['link', 'add', 'wan', 'netns', one, 'type', 'veth', 'peer', 'name', 'wan', 'netns', other]);
      await Promise.all([...sides.map(route), east.reach(west), west.reach(east)]);
      return new TwoClusters(east, west);
    } catch (error) {
      await Promise.all(sides.map(({ cluster }) => cluster.down()));
      throw error;
    }
  }

  /** Gives each controller a token for the other cluster, and creates both RemoteClusters. It does not wait for them. */
  async connect(specs: Partial<Record<Name, object>> = {}): Promise<void> {
    await Promise.all([invite(this.east, this.west), invite(this.west, this.east)]);
    await Promise.all(this.sides.map((side) => side.remoteCluster(specs[side.name])));
  }

  /** Sets the MTU of the network between the clusters. */
  async setMtu(mtu: number): Promise<void> {
    for (const { cluster } of this.sides)
      await run('ip', ['-n', cluster.bed.underlay, 'link', 'set', 'wan', 'mtu', String(mtu)]);
  }

  async down(): Promise<void> {
    await Promise.all(this.sides.map(({ cluster }) => cluster.down()));
  }
}

/** Makes the underlay's namespace the router of its cluster. */
async function route(side: Side): Promise<void> {
  const { underlay: netns, nodes } = side.cluster.bed;
  const [own, other] = [numbers[side.name], numbers[side.otherName]];
  const commands = [
    `address add 198.18.0.${own}/30 dev wan`,
    'link set wan up',
    `route add 198.18.${other}.0/24 via 198.18.0.${other} onlink dev wan`,
  ];
  await run('ip', ['-n', netns, '-batch', '-'], { input: `${commands.join('\n')}\n` });
  if (!kernelDatapath) await run('ethtool', ['-K', 'wan', 'tx', 'off'], { netns });
  const pairs = nodes.map(({ name, address }) => [address.ipv4, side.externalAddress(name)]);
  const table = `table ip wan {
    chain prerouting { type nat hook prerouting priority dstnat;
      ${pairs.map(([inner, outer]) => `ip daddr ${outer} dnat to ${inner}`).join('\n')}
    }
    chain forward { type filter hook forward priority filter; }
    chain postrouting { type nat hook postrouting priority srcnat;
      ${pairs.map(([inner, outer]) => `oifname "wan" ip saddr ${inner} snat to ${outer}`).join('\n')}
    }
  }\n`;
  await run('nft', ['-f', '-'], { netns, input: table });
  await run('sysctl', ['-qw', 'net.ipv4.ip_forward=1'], { netns });
  for (const node of nodes) {
    await node.exec('ip', ['route', 'add', `198.18.${other}.0/24`, 'via', centralAddress.ipv4, 'dev', underlayDevice]);
    await side.declareExternalAddress(node.name);
  }
}

/** Lets the guest's controller read the one RemoteCluster of the host that has the guest's name. */
async function invite(host: Side, guest: Side): Promise<void> {
  const name = `reader-${guest.name}`;
  const rbac = 'rbac.authorization.k8s.io';
  const rule = {
    apiGroups: [kinds.RemoteCluster.group],
    resources: [kinds.RemoteCluster.plural],
    verbs: ['get', 'list', 'watch'],
    resourceNames: [guest.name],
  };
  await host.cluster.apply(
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace: systemNamespace } },
    { apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name }, rules: [rule] },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace: systemNamespace }],
    },
  );
  const { server, credentials } = host.cluster.bed.kube;
  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  const data = {
    token: base64(await server.serviceAccountToken(systemNamespace, name)),
    'ca.crt': base64(credentials.ca),
  };
  await guest.cluster.apply({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `cluster-${host.name}`, namespace: systemNamespace },
    data,
  });
}
