// Random Apps with every kind of Service, in three tenants and in a namespace of the default Vpc. Each Service has one backend.
import { ApiObject } from 'cdk8s';
import { LoadBalancerIPPool } from '../../../src/constructs/index.ts';
import { ClaimedNetwork, ExternalNetwork, Network, Peer, Port, type TierBase } from '../../../src/patterns/index.ts';
import type { PodOptions } from '../bed/cluster.ts';
import { underlayHostAddress } from '../bed/external.ts';
import { campus, newChart } from './apps.ts';
import { launcherOf, machineWith, picker, plainPod, servedPorts } from './random-topology.ts';

/** The ranges that the host on the underlay routes to a node. */
export const routedRanges = ['203.0.113.0/24', '2001:db8:113::/64'] as const;

/** The hosts outside that Services without a selector lead to. The second one has a private address. */
export const outsideBackends = [underlayHostAddress.far.ipv4, underlayHostAddress.ipv4] as const;

type PlannedPod = PodOptions & { readonly namespace: string; readonly name: string };

export interface PlannedService {
  readonly namespace: string;
  readonly name: string;
  /** A pod as `namespace/name`, or the address of a host outside. */
  readonly backend: string;
  /** The ports of the backend. */
  readonly ports: readonly { readonly name: string; readonly protocol: 'TCP' | 'UDP'; readonly port: number }[];
  readonly manifest: ApiObject;
}

const named = servedPorts.map(({ protocol, port }) => ({ name: `${protocol.toLowerCase()}-${port}`, protocol, port }));
const containerPorts = named.map(({ name, protocol, port }) => ({ name, protocol, containerPort: port }));
const rulePorts = [Port.tcp(80), Port.tcp(81), Port.udp(80), Port.allTraffic(), Port.allTraffic()];

/**
 * Network `a` has a Gateway on the campus, and network `b` leaves through the nodes. The third network is a claim whose VpcClass the App does not
 * describe. That class lists the Service `listed` and admits the default Vpc's namespace.
 */
export function randomServices(seed: number) {
  const pick = picker(seed);
  const chart = newChart();
  const add = (apiVersion: string, kind: string, namespace: string | undefined, name: string, rest: object) =>
    new ApiObject(chart, `${kind}-${namespace}-${name}`, {
      apiVersion,
      kind,
      ...rest,
      metadata: { name, ...(namespace && { namespace }), ...(rest as { metadata?: object }).metadata },
    });
  const common = `common-${seed}`;
  add('v1', 'Namespace', undefined, common, {});
  const listed = { namespace: common, name: 'listed' };
  const network = (letter: string, number: number, gateway: ExternalNetwork) =>
    new Network(chart, `${letter}-${seed}`, {
      cidr: [`10.${number}.0.0/16`, ...pick([[], [`fd00:${number}::/48`]])],
      gateway,
      clusterServices: pick([[], [listed]]),
      allowedPrivateCidrs: pick([[], ['172.30.0.0/24']]),
    });
  const [a, b] = [network('a', 70, campus), network('b', 71, ExternalNetwork.nodes())];
  const claim = new ClaimedNetwork(chart, `c-${seed}`);
  const isPeered = pick([true, false, false]);
  if (isPeered) a.peerWith(b);
  const clients = { namespaces: [common] };
  for (const each of [a, b]) if (pick([true, false, false])) each.allowPlatform(clients);
  const pool = (name: string, spec: object) =>
    new LoadBalancerIPPool(chart, `${name}-${seed}`, {
      spec: { ...spec, serviceSelector: { matchLabels: { pool: name } } },
    });
  pool('campus', { subnet: 'campus' });
  pool('nodes', { cidrs: ['203.0.113.0/25', '2001:db8:113::/120'] });

  const pods: PlannedPod[] = [];
  const services: PlannedService[] = [];

  function addPod(namespace: string, name: string, isMachine: boolean) {
    const labels = { tier: name };
    const metadata = { labels };
    const containers = [{ ...plainPod.spec.containers[0], ports: containerPorts }];
    if (isMachine) add('kubevirt.io/v1', 'VirtualMachine', namespace, name, { ...machineWith(labels), metadata });
    else add('v1', 'Pod', namespace, name, { metadata, spec: { containers } });
    const pod = { namespace, name, labels, node: pick(['n1', 'n2']), ...(isMachine && launcherOf(name)) };
    pods.push({ ...pod, ports: containerPorts });
    return pod;
  }

  function addService(namespace: string, name: string, to: PlannedPod | string, spec: object, labels = {}) {
    const isOutside = typeof to === 'string';
    const ports = isOutside ? named.slice(0, 1) : pick([named.slice(0, 1), named.slice(1), named]);
    const manifest = add('v1', 'Service', namespace, name, {
      metadata: { labels: { ...labels, service: name } },
      spec: {
        ipFamilyPolicy: 'PreferDualStack',
        ...(!isOutside && { selector: to.labels }),
        ports: ports.map((each) => ({ ...each, port: 8000 + each.port, targetPort: pick([each.port, each.name]) })),
        ...spec,
      },
    });
    if (isOutside)
      add('discovery.k8s.io/v1', 'EndpointSlice', namespace, name, {
        metadata: { labels: { 'kubernetes.io/service-name': name } },
        addressType: 'IPv4',
        ports,
        endpoints: [{ addresses: [to] }],
      });
    services.push({ namespace, name, backend: isOutside ? to : `${namespace}/${to.name}`, ports, manifest });
  }

  /** Adds a Service of a random kind, and returns whether nodes can serve it to hosts outside. */
  function addAnyService(pod: PlannedPod, name: string, hasCampus: boolean): boolean {
    const outer = { externalTrafficPolicy: pick(['Cluster', 'Local']) };
    const kinds: readonly (readonly [spec: Record<string, unknown>, pool?: string])[] = [
      [pick([{}, { clusterIP: 'None' }, { internalTrafficPolicy: 'Local' }])],
      [{ externalIPs: [`203.0.113.${200 + services.length}`] }],
      [{ type: 'NodePort', ...outer }],
      [{ type: 'LoadBalancer', ...outer }, 'nodes'],
      [{ type: 'LoadBalancer', ...outer }, hasCampus ? 'campus' : 'nodes'],
    ];
    const [spec, pool] = kinds[(seed + services.length) % kinds.length]!;
    addService(pod.namespace, name, pod, spec, pool ? { pool } : {});
    return spec.type !== undefined;
  }

  const tiersOf = [a, b, claim].map((each) => {
    const { namespaceName: namespace } = each;
    const tiers = ['web', 'db'].map((name): TierBase => {
      const egress = pick([false, 'nodes', each === claim ? 'nodes' : true] as const);
      const tier = each.addTier(name, { pods: { tier: name }, egress });
      const pod = addPod(namespace, name, pick([true, false]));
      for (const service of [`${name}-1`, `${name}-2`]) {
        if (addAnyService(pod, service, each === a) && pick([true, true, false]))
          pick([() => each.exposeService(service), () => each.exposeServices({ service })])();
        if (services.at(-1)!.manifest.toJson().spec.clusterIP === 'None' || pick([true, false])) continue;
        if (each instanceof ClaimedNetwork) each.shareService(service);
        else pick([() => each.shareService(service, clients), () => each.shareServices({ service }, clients)])();
      }
      return tier;
    });
    addService(namespace, 'outside', pick(outsideBackends), {});
    return tiers;
  });
  for (const tiers of isPeered ? [tiersOf.slice(0, 2).flat(), tiersOf[2]!] : tiersOf)
    for (const { connections } of tiers)
      for (let rules = pick([1, 2, 3]); rules > 0; rules--)
        connections.allowFrom(
          pick([pick(tiers), Peer.any(), Peer.nodes(), Peer.namespace(common), Peer.cidr(pick(clientRanges))]),
          pick(rulePorts),
        );

  for (const name of ['proxy', 'vault']) {
    const pod = addPod(common, name, false);
    // The proxy admits everybody, and has a Service of each kind.
    for (const number of name === 'proxy' ? [1, 2, 3, 4, 5] : [1, 2]) addAnyService(pod, `${name}-${number}`, false);
    if (name === 'proxy') continue;
    addService(common, listed.name, pod, {});
    const from = pick([[{ podSelector: {} }], [{ ipBlock: { cidr: pick(clientRanges) } }], undefined, undefined]);
    add('networking.k8s.io/v1', 'NetworkPolicy', common, name, {
      spec: { podSelector: { matchLabels: pod.labels }, ingress: [{ ...(from && { from }) }] },
    });
  }
  return { chart, pods, services, listed, claimed: claim.namespaceName };
}

/** The campus, the underlay, and the source addresses of tenants that call a public address. */
const clientRanges = ['192.0.2.0/24', '172.30.0.0/24', '198.19.96.0/19'];
