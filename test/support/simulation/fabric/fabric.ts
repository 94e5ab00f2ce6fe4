// A simulated cluster with a router and another cluster around it. n1, n2 and n3 carry traffic for pods on n4. Whether packets arrive follows
// from the models alone: from OVN's rows, the nodes' kernels and the speakers' files.

import { type Condition, findCondition } from '../../../../src/api/index.ts';
import { borderPortName, gatewayExternalPortName } from '../../../../src/model/port-names.ts';
import { type SourceKind, sources } from '../../../../src/model/sources.ts';
import type { Fault, NodeFault, Observation } from '../../health/faults.ts';
import { Cluster } from '../cluster.ts';
import type { Json } from '../json.ts';
import type { Node } from '../node.ts';
import { Overlay } from './overlay.ts';
import { connectSockets } from './sockets.ts';
import { routerAddress, Speaker } from './speaker.ts';

export const carriers = ['n1', 'n2', 'n3'];

/** The address of the announced Service. */
export const servicePrefix = '198.20.0.1/32';

const gatewayPrefix = '198.21.0.10/32';
const nodeSelector = { matchLabels: { carrier: 'true' } };
const placement = { nodeSelector, replicas: 2, preferredNodes: carriers };

export class Fabric {
  readonly cluster: Cluster;
  readonly speakers: ReadonlyMap<Node, Speaker>;
  /** Nodes that claim Gateways, and are too busy to install their flows. */
  readonly withoutFlows = new Set<Node>();
  readonly overlay: Overlay;

  constructor(seed: number) {
    const cluster = new Cluster(seed, { nodes: 4, southbound: true, probeMs: 4_000 });
    const overlay = new Overlay(cluster);
    this.cluster = cluster;
    this.overlay = overlay;
    this.speakers = new Map(cluster.nodes.map((node) => [node, new Speaker(cluster.time, node.host)]));
    const has = ({ host }: Node, address: string) =>
      [...(host.root.links.get('ovn0')?.cidrs ?? [])].some((cidr) => cidr.startsWith(`${address}/`));
    connectSockets(cluster, {
      bgpd: (node, command) => this.speakers.get(node)!.answer(command),
      isSwitchHung: (node) => overlay.hung.has(node),
      answersProbe: (node, address) =>
        cluster.nodes.some((other) => has(other, address) && overlay.connects(node, other)),
      answersPing: (node) =>
        !this.withoutFlows.has(node) && overlay.carrierFor(node, gatewayExternalPortName('routed')) === node,
    });
    cluster.time.every(1_000, cluster.time.world, () => this.#settleLinks());
  }

  /** Creates or patches an object. `key` is `name` or `namespace/name`. */
  put(kind: SourceKind, key: string, { labels, status, ...rest }: Json): void {
    const { api } = this.cluster;
    const [name, namespace] = key.split('/').reverse();
    const metadata: Json = { name, namespace, labels };
    api.call(api.all(kind).has(key) ? 'PATCH' : 'POST', sources[kind].type, { metadata, ...rest });
    if (status) api.call('PATCH', sources[kind].type, { metadata, status }, 'status');
  }

  /** Brings everything up. */
  async start(isEncrypted: boolean): Promise<void> {
    this.cluster.start();
    this.put('NetworkConfig', 'default', {
      spec: { clusterName: 'east', encryption: isEncrypted ? 'Enabled' : 'Disabled' },
    });
    for (const name of carriers) this.put('Node', name, { labels: { carrier: 'true' } });
    await this.cluster.time.sleep(3_000);
    for (const [name, uplink, range] of [
      ['vlan', { interface: 'eth1' }, '203.0.113'],
      ['routed', { routed: true }, '198.21.0'],
    ] as const) {
      this.put('ProviderNetwork', name, { spec: { uplinks: [{ ...uplink, nodeSelector }] } });
      this.put('Subnet', name, {
        spec: {
          type: 'External',
          physical: { providerNetwork: name },
          cidrs: [`${range}.0/24`],
          gateways: [`${range}.1`],
        },
      });
      this.put('Gateway', name, {
        spec: { vpc: 'default', external: { subnet: name, addresses: [`${range}.10`] }, placement },
      });
      this.put('Pod', `default/${name}`, {
        labels: { way: name },
        spec: { nodeName: 'n4', containers: [{ name: 'main' }] },
      });
      this.put('Egress', name, {
        spec: { gateways: [name], namespaceSelector: {}, podSelector: { matchLabels: { way: name } } },
      });
    }
    const announce = [{ subnet: 'routed' }, { cidr: '198.20.0.0/24' }];
    this.put('BGPPeer', 'fabric', {
      spec: { nodeSelector, localASN: 65001, routers: [{ address: routerAddress }], announce },
    });
    this.put('Service', 'default/web', {
      spec: { type: 'LoadBalancer', clusterIPs: ['10.96.0.5'], ports: [{ port: 80, protocol: 'TCP' }] },
      status: { loadBalancer: { ingress: [{ ip: '198.20.0.1' }] } },
    });
    const half = { vpc: 'green', peer: 'default', cidrs: ['10.2.0.0/16'], peerCidrs: ['10.244.0.0/26'] };
    // It has no Secret, so this offer stays in force.
    this.put('RemoteCluster', 'west', {
      spec: { server: 'https://west.example', secret: 'west', clearTraffic: 'Allowed', placement },
      status: { heard: { cluster: 'west', nodes: [{ address: '198.22.0.1' }], peerings: [half] } },
    });
    this.put('VpcPeering', 'west', { spec: { vpc: 'default', cluster: 'west', peer: 'green', peerCidrs: half.cidrs } });
    await this.cluster.time.sleep(15_000);
  }

  /** Begins a fault, and returns a function that ends it. */
  inflict({ what, node: name = '' }: Fault): () => void {
    const { cluster } = this;
    const takeAway = (prefix: string): (() => void) => {
      const returns = cluster.programs
        .filter((each) => each.name.startsWith(prefix))
        .map((each) => cluster.takeAway(each));
      return () => {
        for (const start of returns) start();
      };
    };
    if (what === 'controller away') return takeAway('controller');
    const node = cluster.nodes.find((each) => each.name === name)!;
    const startAgent = what === 'agent lost' ? takeAway(`agent-${name}`) : undefined;
    this.#set(node, what, true);
    return () => {
      startAgent?.();
      this.#set(node, what, false);
    };
  }

  #set(node: Node, what: NodeFault, isOn: boolean): void {
    const { name, host } = node;
    if (what === 'tunnels cut') this.overlay.cut[isOn ? 'add' : 'delete'](node);
    if (what === 'switch hung') this.overlay.hung[isOn ? 'add' : 'delete'](node);
    if (what === 'session down') this.speakers.get(node)!.isConnected = !isOn;
    if (what === 'cordon') this.put('Node', name, { spec: { unschedulable: isOn } });
    if (what === 'keys missing') {
      host.wireGuard.hasModule = !isOn;
      for (const device of [...host.wireGuard.devices.keys()]) host.removeDevice(device);
    }
    if (what === 'agent lost')
      this.put('Pod', `subnetes-system/agent-${name}`, {
        labels: { 'app.kubernetes.io/component': 'agent' },
        spec: { nodeName: name, hostNetwork: true, containers: [{ name: 'agent' }] },
        status: { conditions: [{ type: 'Ready', status: isOn ? 'False' : 'True' }] },
      });
  }

  /** The nodes to which the router sends a prefix. */
  nextHops(prefix: string): readonly Node[] {
    const all = [...this.speakers].filter(([, speaker]) => speaker.prefixes.includes(prefix));
    const preferred = all.filter(([, speaker]) => !speaker.isLastResort);
    return (preferred.length > 0 ? preferred : all).map(([node]) => node);
  }

  /** The condition Ready of an object. */
  ready(kind: SourceKind, key: string): Condition | undefined {
    return findCondition(this.cluster.api.all(kind).get(key)?.status?.conditions, 'Ready');
  }

  observe(): readonly Observation[] {
    const pods = this.cluster.nodes.at(-1)!;
    const carrierOf = (port: string) => this.overlay.carrierFor(pods, port);
    const allHops = (prefix: string, works: (node: Node) => boolean) =>
      this.nextHops(prefix).length > 0 && this.nextHops(prefix).every(works);
    const vlan = carrierOf(gatewayExternalPortName('vlan')) !== undefined;
    const routed = allHops(
      gatewayPrefix,
      (node) =>
        node === carrierOf(gatewayExternalPortName('routed')) &&
        node.host.root.routes.some(({ destination }) => destination === gatewayPrefix),
    );
    const border = carrierOf(borderPortName('west'));
    const steers = (egress: string): boolean =>
      [...this.cluster.northbound.rows('Logical_Router_Policy').values()].some(
        ({ action, external_ids: ids }) =>
          action === 'reroute' && [...(ids as ReadonlyMap<string, string>).values()].includes(`Egress/${egress}`),
      );
    const seen = (kind: SourceKind, name: string, arrives: boolean): Observation => ({
      subject: `${kind} ${name} (${this.ready(kind, name)?.reason})`,
      isReady: this.ready(kind, name)?.status === 'True',
      arrives,
    });
    return [
      seen('Gateway', 'vlan', vlan),
      seen('Egress', 'vlan', vlan && steers('vlan')),
      seen(
        'BGPPeer',
        'fabric',
        allHops(servicePrefix, (node) => this.overlay.connects(node, pods)),
      ),
      ...[
        seen('Gateway', 'routed', routed),
        seen('Egress', 'routed', routed && steers('routed')),
        seen('VpcPeering', 'west', border !== undefined && linkTunnels(border).length > 0 && this.#reachesWest(border)),
      ].map((each) => ({ ...each, needsOneSession: true as const })),
    ];
  }

  /** The other cluster has tunnels to the nodes of the offer. A node's sessions with it fail together with its BGP session. */
  #reachesWest(node: Node): boolean {
    const offered: readonly Json[] = this.cluster.api.all('RemoteCluster').get('west')?.status?.offer?.nodes ?? [];
    return this.speakers.get(node)!.isConnected && offered.some(({ address }) => address === node.host.address);
  }

  #settleLinks(): void {
    for (const node of this.cluster.nodes.filter((each) => !this.overlay.hung.has(each))) {
      const state = this.#reachesWest(node) ? 'up' : 'down';
      for (const { name, bfd_status: status } of linkTunnels(node))
        if ((status as ReadonlyMap<string, string>).get('state') !== state)
          node.ovs.transact([
            {
              op: 'update',
              table: 'Interface',
              where: [['name', '==', name]],
              row: { bfd_status: ['map', [['state', state]]] },
            },
          ]);
    }
  }
}

const linkTunnels = ({ ovs }: Node) => [...ovs.rows('Interface').values()].filter(({ type }) => type === 'geneve');
