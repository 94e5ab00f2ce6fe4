// Tenants in a simulated cluster. Each is a VpcClaim with two Subnets, egress through the nodes and platform access, and has pods, two Services
// and two NetworkPolicies. Of ten tenants one exposes a Service, and one has a Gateway.
import { classLabel } from '../../../src/api/group.ts';
import { findCondition } from '../../../src/api/index.ts';
import { type SourceKind, sources } from '../../../src/model/sources.ts';
import type { Cluster } from './cluster.ts';
import type { Json } from './json.ts';
import { connectNics } from './second-nic.ts';

const apps = ['web', 'db'] as const;
const ports = [{ name: 'main', port: 80, protocol: 'TCP' }];
const edge = { role: 'edge' };
const named = (name: string) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } });
const bytesOf = (number: number): string => `${1 + (number >> 8)}.${number & 255}`;

/** Creates and deletes the objects of tenants. Their pods are on nodes that have no agent, unless the caller names another node. */
export class Tenants {
  readonly #cluster: Cluster;
  #nodes = 0;
  #pods = 0;
  #services = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Creates the classes, an External Subnet, a client of the platform, and a node for pods. */
  install(): void {
    this.addNode();
    connectNics(this.#cluster.api);
    this.#create('Subnet', undefined, 'outside', {
      type: 'External',
      physical: { providerNetwork: 'physical' },
      cidrs: ['198.20.0.0/22'],
      gateways: ['198.20.0.1'],
    });
    const spec = {
      ranges: [{ cidr: '10.128.0.0/11', prefixLength: 24 }],
      limits: { claims: 1, subnets: 2, ipv4Addresses: 512 },
      grants: { nodeEgress: true, exposedServices: true },
      vpc: { platformAccess: { clients: [named('default')] }, exposedNodeSelector: { matchLabels: edge } },
    };
    this.#create('VpcClass', undefined, 'plain', spec);
    this.#create('VpcClass', undefined, 'gateway', { ...spec, gateway: { external: { subnet: 'outside' } } });
    this.#cluster.createPod('proxy', 'n1');
  }

  /** Adds a node without an agent. Only the first one serves exposed Services. */
  addNode(): void {
    const { api } = this.#cluster;
    const number = this.#nodes++;
    const metadata = { name: `other${number}`, labels: number === 0 ? edge : {} };
    const addresses = [{ type: 'InternalIP', address: `172.30.${bytesOf(number)}` }];
    api.call('POST', sources.Node.type, { metadata });
    const status = { addresses, conditions: [{ type: 'Ready', status: 'True' }] };
    api.call('PUT', sources.Node.type, { metadata, status }, 'status');
    this.#create('NodeNetwork', undefined, metadata.name, {});
  }

  /** Creates the namespace, the claim and the policies of a tenant. */
  addClaim(name: string, trait?: 'exposed' | 'gateway'): void {
    const labels = { [classLabel]: trait === 'gateway' ? trait : 'plain', 'kubernetes.io/metadata.name': name };
    this.#cluster.api.call('POST', sources.Namespace.type, { metadata: { name, labels } });
    const db = { matchLabels: { app: 'db' } };
    const egress = trait === 'gateway' ? 'Gateway' : 'Nodes';
    this.#create('VpcClaim', name, 'main', {
      subnets: [
        { name: 'web', podSelector: {}, egress },
        { name: 'db', podSelector: db, priority: 100, egress, allowFrom: ['web'] },
      ],
      ...(trait === 'exposed' && { exposedServices: ['web'] }),
    });
    for (const [policy, podSelector, peer] of [
      ['own', {}, {}],
      ['db', db, { matchLabels: { app: 'web' } }],
    ] as const) {
      const ingress = [{ from: [{ podSelector: peer }], ports: [{ protocol: 'TCP', port: 80 }] }];
      this.#create('NetworkPolicy', name, policy, { podSelector, policyTypes: ['Ingress'], ingress });
    }
  }

  /** Creates a pod, whose name is that of its app and a number. */
  addPod(namespace: string, name: string, nodeName = `other${this.#pods++ % this.#nodes}`): void {
    const metadata = { namespace, name, labels: { app: name.replace(/\d+$/, '') } };
    this.#cluster.api.call('POST', sources.Pod.type, { metadata, spec: { nodeName, containers: [{ name: 'main' }] } });
  }

  /** Creates the Service of an app. */
  addService(namespace: string, name: string): void {
    const { api } = this.#cluster;
    const number = this.#services++;
    const clusterIP = `10.96.${bytesOf(number)}`;
    const isExposed = api.all('VpcClaim').get(`${namespace}/main`)?.spec.exposedServices?.includes(name);
    this.#create('Service', namespace, name, {
      clusterIP,
      clusterIPs: [clusterIP],
      selector: { app: name },
      ...(isExposed ? { type: 'NodePort', ports: [{ ...ports[0], nodePort: 30_000 + number }] } : { ports }),
    });
  }

  /** Creates its EndpointSlice, with the pods that have their addresses. */
  addEndpoints(namespace: string, name: string): void {
    const { api } = this.#cluster;
    const endpoints = [...api.all('IP').values()]
      .filter(({ metadata, spec }) => metadata.namespace === namespace && spec.target.name.startsWith(name))
      .map(({ spec: { addresses, node, target } }) => ({
        addresses,
        nodeName: node,
        targetRef: { kind: 'Pod', namespace, name: target.name, uid: target.uid },
      }));
    const metadata = { namespace, name, labels: { 'kubernetes.io/service-name': name } };
    api.call('POST', sources.EndpointSlice.type, { metadata, addressType: 'IPv4', ports, endpoints });
  }

  /** Adds whole tenants, which are named `t0` and so on. */
  async add(from: number, to: number, podsOfApp = 1): Promise<void> {
    const numbers = Array.from({ length: to - from }, (_, index) => from + index);
    for (const number of numbers) this.addClaim(`t${number}`, ({ 3: 'exposed', 7: 'gateway' } as const)[number % 10]);
    await this.settle();
    for (const number of numbers)
      for (const app of apps) for (let pod = 0; pod < podsOfApp; pod++) this.addPod(`t${number}`, `${app}${pod}`);
    await this.settle();
    for (const number of numbers)
      for (const app of apps) {
        this.addService(`t${number}`, app);
        this.addEndpoints(`t${number}`, app);
      }
    await this.settle();
  }

  /** Deletes objects at once. */
  remove(namespace: string, name: string, ...kinds: readonly SourceKind[]): void {
    for (const kind of kinds)
      this.#cluster.api.call('DELETE', sources[kind].type, { metadata: { namespace, name }, gracePeriodSeconds: 0 });
  }

  /** The objects of tenants that are not Ready. */
  unready(): readonly string[] {
    return (['VpcClaim', 'Vpc', 'Subnet', 'IP'] as const).flatMap((kind) =>
      [...this.#cluster.api.all(kind)]
        .filter(([, { status }]) => findCondition(status.conditions, 'Ready')?.status !== 'True')
        .map(([key]) => `${kind} ${key}`),
    );
  }

  /** Brings up the ports of pods on nodes without an agent, and waits until nothing but the Lease is written any more. */
  async settle(): Promise<void> {
    const { api, time, northbound, portsUp } = this.#cluster;
    const kinds = Object.keys(sources) as SourceKind[];
    const versions = () =>
      kinds.flatMap((kind) => [...api.all(kind).values()].map(({ metadata }) => metadata.resourceVersion)).join();
    for (let before = '', quiet = 0; quiet < 6; quiet = before === versions() ? quiet + 1 : 0) {
      before = versions();
      await time.sleep(2_000);
      const pods = new Set([...api.all('Pod').values()].map(({ metadata }) => metadata.uid));
      portsUp.clear();
      for (const row of northbound.rows('Logical_Switch_Port').values()) {
        const options = row.options as ReadonlyMap<string, string>;
        if (options.get('requested-chassis')?.startsWith('other') && pods.has(options.get('iface-id-ver')))
          portsUp.add(String(row.name));
      }
      northbound.onChange();
    }
  }

  #create(kind: SourceKind, namespace: string | undefined, name: string, spec: Json): void {
    this.#cluster.api.call('POST', sources[kind].type, { metadata: { name, ...(namespace && { namespace }) }, spec });
  }
}
