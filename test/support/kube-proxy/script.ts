// One script for a cluster with kube-proxy and for one with Subnetes: Services go through states, and each client asks at each door.
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { patient } from '../../../tools/patience.ts';
import type { Cluster } from '../bed/cluster.ts';
import { underlayHostAddress } from '../bed/external.ts';
import { Daemon } from '../bed/processes.ts';
import { service } from '../expect/objects.ts';

const fields = {
  defaults: {},
  'external Local': { externalTrafficPolicy: 'Local' },
  'internal Local': { internalTrafficPolicy: 'Local' },
  affinity: { sessionAffinity: 'ClientIP' },
  'other source ranges': { loadBalancerSourceRanges: ['192.0.2.0/24', '2001:db8:ffff::/48'] },
} as const;

/** `near` is a pod on n1, `far` one on n2, and `host` a process of n2. Each list leaves a client one endpoint at most. */
const endpointLists = ['none', 'near', 'far', 'host', 'near ending', 'near ending and far'] as const;

/** The fields and endpoints of a Service. */
export interface State {
  readonly fields: keyof typeof fields;
  readonly endpoints: (typeof endpointLists)[number];
}

const SERVICES = 6;

/** All states in an order that the seed chooses, in rounds. From one round to the next the same Services change. */
export function roundsOf(seed: number): readonly (readonly State[])[] {
  const rank = (state: State): number =>
    createHash('sha256')
      .update(JSON.stringify([seed, state]))
      .digest()
      .readUInt32BE();
  const states = (Object.keys(fields) as State['fields'][])
    .flatMap((name) => endpointLists.map((endpoints) => ({ fields: name, endpoints })))
    .sort((a, b) => rank(a) - rank(b));
  return Array.from({ length: states.length / SERVICES }, (_, index) =>
    states.slice(index * SERVICES, (index + 1) * SERVICES),
  );
}

/** All but `outside` are on n1, to which the outside routes the outer addresses. `node` also stands for pods with hostNetwork. */
const clients = ['pod', 'near', 'node', 'outside'] as const;

/** The ways to a Service. */
export const entryPoints = [
  'ClusterIP',
  'NodePort of n1',
  'NodePort of n2',
  'external IP',
  'load balancer',
  'localhost',
] as const;

/** One question. */
export interface Cell extends State {
  /** Which of the Services has the state. */
  readonly index: number;
  readonly client: (typeof clients)[number];
  readonly entryPoint: (typeof entryPoints)[number];
  readonly family: 0 | 1;
  readonly protocol: 'TCP' | 'UDP';
}

/** A network namespace, with its IPv4 and IPv6 address first. */
export interface Host {
  readonly netns: string;
  readonly addresses: readonly string[];
}

/** The pods of a cluster, and n1 with all its addresses. */
export type Hosts = Readonly<Record<'pod' | 'near' | 'far' | 'node', Host>>;

const program = ['/usr/bin/python3', fileURLToPath(new URL('sockets.py', import.meta.url))] as const;
const families = [0, 1] as const;
const protocols = ['TCP', 'UDP'] as const;
const targetPort = 8090;
const firstNodePort = 30_040;
const clusterIPsOf = (index: number) => [`10.96.0.${40 + index}`, `fd00:10:96::${40 + index}`];
const outerOf = (ending: number) => [`203.0.113.${ending}`, `2001:db8:113::${ending}`];

/** The script on one cluster. */
export class Script {
  readonly #cluster: Cluster;
  readonly #hosts: Hosts & Readonly<Record<'host' | 'outside', Host>>;

  constructor(cluster: Cluster, hosts: Hosts) {
    const { netns, address } = cluster.bed.node('n2');
    const outside = {
      netns: cluster.bed.external.underlayHost.netns,
      addresses: [underlayHostAddress.ipv4, underlayHostAddress.ipv6],
    };
    this.#cluster = cluster;
    this.#hosts = { ...hosts, outside, host: { netns, addresses: Object.values(address) } };
  }

  /** Starts the servers, and routes the outer addresses. */
  async start(): Promise<void> {
    const { manifest, external, nodes } = this.#cluster.bed;
    for (const name of ['near', 'far', 'host'] as const)
      await Daemon.start({
        name: `compared-${name}`,
        manifest,
        netns: this.#hosts[name].netns,
        command: [...program, 'serve', name, String(targetPort)],
        ready: { kind: 'line', pattern: /listening/ },
      });
    for (const [family, range] of ['203.0.113.128/27', '2001:db8:113::100/120'].entries())
      await external.underlayHost.route(range, this.#hosts.node.addresses[family]!);
    // Otherwise most refusals would look like silence.
    for (const node of nodes)
      await node.exec('sysctl', ['-qw', 'net.ipv4.icmp_ratemask=0', 'net.ipv6.icmp.ratelimit=0']);
  }

  /** Gives the Services these states, and returns the questions about them. */
  async enter(states: readonly State[]): Promise<readonly Cell[]> {
    await this.#cluster.apply(...states.flatMap((state, index) => this.#objectsOf(state, index)));
    for (const index of states.keys()) {
      const ingress = outerOf(140 + index).map((ip) => ({ ip, ipMode: 'VIP' }));
      const path = `/api/v1/namespaces/default/services/compared-${index}/status`;
      await this.#cluster.bed.kube.api.call('PATCH', path, { status: { loadBalancer: { ingress } } });
    }
    return states
      .flatMap((state, index) =>
        clients.flatMap((client) => entryPoints.map((entryPoint) => ({ ...state, index, client, entryPoint }))),
      )
      .flatMap((cell) => families.flatMap((family) => protocols.map((protocol) => ({ ...cell, family, protocol }))))
      .filter(({ client, entryPoint, family }) =>
        entryPoint === 'localhost'
          ? client === 'node' && family === 0
          : entryPoint !== 'ClusterIP' || client !== 'outside',
      );
  }

  /** What comes of each question: `refused`, `silent`, or who answers, with `hidden` if it sees no address of the client. */
  async ask(cells: readonly Cell[]): Promise<ReadonlyMap<Cell, string>> {
    const answers = await Promise.all(
      clients.map(async (client) => {
        const { netns, addresses } = this.#hosts[client];
        const own = cells.filter((cell) => cell.client === client);
        const input = JSON.stringify(own.map((cell) => [cell.protocol, ...this.#socketOf(cell)]));
        const { stdout } = await run(program[0], [program[1], 'ask', String(patient(1.5))], { netns, input });
        return (JSON.parse(stdout) as readonly string[]).map((text, index) => {
          const [name = '', source] = text.split(' ');
          return [own[index]!, source === undefined || addresses.includes(source) ? name : `${name} hidden`] as const;
        });
      }),
    );
    return new Map(answers.flat());
  }

  #socketOf({ entryPoint, index, family }: Cell): readonly [address: string | undefined, port: number] {
    const sockets = {
      ClusterIP: [clusterIPsOf(index), 80],
      'NodePort of n1': [this.#hosts.node.addresses, firstNodePort + index],
      'NodePort of n2': [this.#hosts.host.addresses, firstNodePort + index],
      'external IP': [outerOf(130 + index), 80],
      'load balancer': [outerOf(140 + index), 80],
      localhost: [['127.0.0.1'], firstNodePort + index],
    } as const;
    const [addresses, port] = sockets[entryPoint];
    return [addresses[family], port];
  }

  #objectsOf(state: State, index: number): readonly object[] {
    const name = `compared-${index}`;
    const ports = protocols.map((protocol) => ({ name: protocol.toLowerCase(), protocol, port: targetPort }));
    const clusterIPs = clusterIPsOf(index);
    const spec = {
      type: 'LoadBalancer',
      clusterIP: clusterIPs[0],
      clusterIPs,
      externalIPs: outerOf(130 + index),
      ...fields[state.fields],
    };
    const slices = families.map((family) => ({
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name: `${name}-${family}`, namespace: 'default', labels: { 'kubernetes.io/service-name': name } },
      addressType: family === 0 ? 'IPv4' : 'IPv6',
      ports,
      endpoints: (['near', 'far', 'host'] as const)
        .filter((each) => state.endpoints.includes(each))
        .map((each) => {
          const terminating = state.endpoints.includes(`${each} ending`);
          const conditions = { ready: !terminating, serving: true, terminating };
          return {
            addresses: [this.#hosts[each].addresses[family]],
            nodeName: each === 'near' ? 'n1' : 'n2',
            conditions,
          };
        }),
    }));
    return [
      service(
        name,
        'default',
        ports.map((each) => ({ ...each, port: 80, nodePort: firstNodePort + index })),
        spec,
      ),
      ...slices,
    ];
  }
}
