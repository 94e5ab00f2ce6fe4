// Three nodes with speakers, and a router on their underlay that is also their default gateway and the client. Each node runs a server in a
// Subnet without source NAT.
import assert from 'node:assert/strict';
import type { BGPPeer } from '../../../src/api/index.ts';
import { run } from '../../../tools/command.ts';
import { endpointSlices, namespaceNamed, service, subnet } from '../expect/objects.ts';
import { eventually, type Runner } from '../packets/traffic.ts';
import { seenAs, serveWhoAsks } from '../packets/who-asks.ts';
import { Router, type RouterSession, startSpeaker } from './bgp.ts';
import { Cluster, type RunningPod } from './cluster.ts';
import { underlayHostAddress } from './external.ts';
import type { Daemon } from './processes.ts';

export const nodes = ['n1', 'n2', 'n3'] as const;

/** The ranges of the Subnet `open`. */
export const open = ['10.1.0.0/24', 'fd01::/64'] as const;

const apiVersion = 'subnetes.io/v1alpha1';

/** A BGPPeer with the router on the underlay, which announces the pool. */
export const bgpPeer = (name: string, spec: object = {}) => ({
  apiVersion,
  kind: 'BGPPeer',
  metadata: { name },
  spec: {
    localASN: 65001,
    routers: [{ address: underlayHostAddress.ipv4, asn: 65000 }, { defaultGateway: 'IPv6' }],
    announce: [{ loadBalancerIPPool: 'public' }],
    ...spec,
  },
});

/** The field of a BGPPeer that selects these nodes. */
export const onNodes = (...values: readonly string[]) => ({
  nodeSelector: { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] },
});

/** The prefix of one address. */
export const only = (address: string): string => `${address}/${address.includes(':') ? 128 : 32}`;

/** Waits until a server answers and sees the client as this address. Without one, any will do. */
export const reaches = (from: Runner, address: string, port: number, as?: string): Promise<unknown> =>
  eventually(`${address} port ${port} answers${as ? ` and sees ${as}` : ''}`, 30, async () => {
    const seen = await seenAs(from, address, port, 1);
    return as === undefined ? Boolean(seen) : seen === as;
  });

/** The running scene. */
export class BGPScene {
  readonly cluster: Cluster;
  readonly router: Router;
  /** One on each node, in their order. Each answers on port 8080 with the address of its client. */
  readonly pods: readonly RunningPod[];
  readonly speakers = new Map<string, Daemon>();

  private constructor(cluster: Cluster, router: Router, pods: readonly RunningPod[]) {
    this.cluster = cluster;
    this.router = router;
    this.pods = pods;
  }

  static async start(count: number = nodes.length): Promise<BGPScene> {
    const own = nodes.slice(0, count);
    const cluster = await Cluster.up({ nodes: count, external: true });
    try {
      const { manifest, external } = cluster.bed;
      await cluster.namespaces('t');
      await cluster.apply(subnet('open', 'default', open, { ...namespaceNamed('t'), egress: { snat: 'Disabled' } }), {
        apiVersion,
        kind: 'LoadBalancerIPPool',
        metadata: { name: 'public' },
        spec: { ranges: ['198.18.0.1-198.18.255.254', 'fd18::1-fd18::ffff'] },
      });
      await cluster.wait('vsub/open');
      const pods = await Promise.all(
        own.map((node) => cluster.runPod(`on-${node}`, { node, namespace: 't', labels: { on: node } })),
      );
      await Promise.all(pods.map(({ netns }) => serveWhoAsks(manifest, netns, 8080)));
      const router = await Router.start(manifest, external.underlayHost.netns, { sessions: [] });
      const scene = new BGPScene(cluster, router, pods);
      await scene.configureRouter();
      for (const node of own) await scene.startSpeaker(node);
      return scene;
    } catch (error) {
      await cluster.down();
      throw error;
    }
  }

  /** Sends packets from the router. */
  get client(): Runner {
    return this.cluster.bed.external.underlayHost.from;
  }

  async startSpeaker(node: string): Promise<void> {
    this.speakers.set(node, await startSpeaker(this.cluster.bed.manifest, this.cluster.bed.node(node)));
  }

  /** Replaces the speaker's pod as its DaemonSet does, and waits until the router has all routes of the new one. */
  async replaceSpeaker(node: string): Promise<void> {
    const old = this.speakers.get(node)!;
    const before = (await this.router.history()).starts.length;
    await this.startSpeaker(node);
    old.signal('SIGTERM');
    await eventually('both sessions have begun again and ended their graceful restart', 60, async () => {
      if ((await this.router.history()).starts.length < before + 2) return false;
      return !/graceful restart active/i.test(await this.router.ask('show protocols all'));
    });
  }

  /** Gives the router a session with each node in each family: `n1_4`, `n1_6` and so on. */
  configureRouter(more: Partial<RouterSession> = {}, announces: readonly string[] = []): Promise<void> {
    const sessions = this.cluster.bed.nodes.flatMap(({ name, address }) => [
      { name: `${name}_4`, address: address.ipv4, ...more },
      { name: `${name}_6`, address: address.ipv6, ...more },
    ]);
    return this.router.configure({ sessions, announces });
  }

  /** Waits until the router has each prefix from exactly these nodes. */
  async hears(prefixes: readonly string[], from: readonly string[], seconds?: number): Promise<void> {
    for (const prefix of prefixes) {
      const sessions = from.map((node) => `${node}_${prefix.includes(':') ? 6 : 4}`);
      await this.router.hears(prefix, sessions, seconds);
    }
  }

  /** Creates or changes a Service of type LoadBalancer on port 80, and returns its two addresses. */
  async service(name: string, pods: readonly RunningPod[], spec: object = {}): Promise<readonly string[]> {
    await this.cluster.apply(
      service(name, 't', [{ port: 80 }], { type: 'LoadBalancer', ...spec }),
      ...endpointSlices(name, 't', [{ port: 8080 }], pods),
    );
    return eventually(`Service ${name} has its addresses`, 30, async () => {
      const { status } = await this.cluster.bed.kube.api.call('GET', `/api/v1/namespaces/t/services/${name}`);
      return (status?.loadBalancer as { ingress?: { ip: string }[] } | undefined)?.ingress?.map(({ ip }) => ip);
    });
  }

  /** Creates Services with one address of the pool each, and without endpoints. */
  async addServices(prefix: string, count: number): Promise<void> {
    const spec = { type: 'LoadBalancer', ipFamilyPolicy: 'SingleStack', allocateLoadBalancerNodePorts: false };
    for (let index = 0; index < count; index++) {
      const object = service(`${prefix}-${index}`, 't', [{ port: 80 }], spec);
      await this.cluster.bed.kube.api.call('POST', '/api/v1/namespaces/t/services', object);
    }
  }

  /** Waits until a BGPPeer's condition Ready has this reason for its present spec, and returns the status. */
  async says(name: string, reason: string): Promise<NonNullable<BGPPeer['status']>> {
    let peer: BGPPeer | undefined;
    await eventually(`BGPPeer ${name} says ${reason}`, 45, async () => {
      peer = await this.cluster.bed.kube.api.call<BGPPeer>('GET', `/apis/${apiVersion}/bgppeers/${name}`);
      const ready = peer.status?.conditions?.find(({ type }) => type === 'Ready');
      return ready?.reason === reason && ready.observedGeneration === peer.metadata.generation;
    }).catch((error: unknown) => assert.fail(`${error}: ${JSON.stringify(peer?.status)}\n${this.cluster.troubles()}`));
    return peer!.status!;
  }

  /** What BGP has on a node: daemons, rules, routes, tables and the label. */
  async traces(name: string): Promise<readonly string[]> {
    const node = this.cluster.bed.node(name);
    const shown = 'ip rule; ip -6 rule; ip route show table all; ip nexthop; ip neighbour; nft list tables';
    const kernel = (await node.exec('sh', ['-c', shown])).stdout.match(/.*(8320|suppress|proto zebra|-bgp).*/g) ?? [];
    const children = await run('sh', ['-c', `ps -o comm= --ppid ${this.speakers.get(name)?.pid} || true`]);
    const labels = await this.cluster.kubectl('get', 'node', name, '-o', 'jsonpath={.metadata.labels}');
    return [...kernel, ...(`${children.stdout} ${labels}`.match(/zebra|bgpd|bfdd|bgp-speaker/g) ?? [])];
  }
}
