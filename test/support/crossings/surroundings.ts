// What surrounds the pods of the table, for both judges: networks, Gateways, and the objects that select pods by the labels of features.
import { features, onGateway, placeOf, rates, service } from './table.ts';

/** An IPv4 and an IPv6 address. */
export type Both = readonly [string, string];

/** Addresses that no object gives out. */
export const around = {
  nodeLocal: ['169.254.20.10', 'fd16:9254:7127:1337:ffff:ffff:ffff:ffff'],
  outside: ['198.51.100.1', '2001:db8:51::1'],
  partner: ['203.0.113.7', '2001:db8:113::7'],
  /** What test/support/packets/names.py answers for {@link domainName}. */
  named: ['198.18.0.7', '2001:db8:18::7'],
} as const satisfies Readonly<Record<string, Both>>;

export const domainName = '7.example.org';

/** The port on which every pod and host answers. */
export const port = 8080;

/** The ports on the nodes of the first pod. The others count up. */
export const firstPorts = { host: 9000, local: 30_000, health: 30_500, cluster: 31_000 } as const;

/** The NodePort of the pod `peer/p`. */
export const peerNodePort = 32_000;

/** The range of the load balancers that the nodes serve. */
export const nodePool: Both = ['198.19.0.0/23', '2001:db8:19::/112'];

/** The permission of a Subnet for virtual IPs. */
export const virtualIPs = 'virtualIPs: {namespaceSelector: {}}';

/** The physical networks, each with its router. */
export const physicalNetworks = {
  campus: { vlan: 100, prefixes: ['192.0.2.', 'fd02::'], spec: '' },
  annex: { vlan: 101, prefixes: ['10.6.0.', 'fd01:6::'], spec: '' },
  office: {
    vlan: 4,
    prefixes: ['10.4.0.', 'fd01:4::'],
    spec: `vpc: default, ${selects('place', 'office')}, ${virtualIPs}`,
  },
  wire: { vlan: 5, prefixes: ['10.5.0.', 'fd01:5::'], spec: 'vpc: wire' },
} as const;

/** The source addresses of Gateways and Egresses, for each Vpc that has them. */
export const sources = {
  Gateway: { default: ['192.0.2.240', 'fd02::f240'], tenant: ['192.0.2.250', 'fd02::f250'] },
  Egress: { default: ['192.0.2.241', 'fd02::f241'], tenant: ['192.0.2.251', 'fd02::f251'] },
  'Egress for partners': { default: ['192.0.2.242', 'fd02::f242'], tenant: ['192.0.2.252', 'fd02::f252'] },
} as const;

function selects(key: string, value = 'yes'): string {
  return `namespaceSelector: {}, podSelector: {matchLabels: {${key}: "${value}"}}`;
}

const subnet = (name: string, vpc: string, number: number, spec = ''): string =>
  `Subnet ${name} {vpc: ${vpc}, cidrs: [10.${number}.0.0/24, "fd01:${number}::/64"], ${selects('place', name)}, ${virtualIPs}, ${spec}}`;
const podsOf = (namespace: string): string =>
  `{namespaces: {matchLabels: {kubernetes.io/metadata.name: ${namespace}}}}`;
const partners = '[203.0.113.0/24, "2001:db8:113::/48"]';

/** Networks and Gateways. */
export const networks: readonly string[] = [
  'ProviderNetwork physnet {uplinks: [{interface: eth1}]}',
  'Vpc tenant {clusterServices: [{namespace: kube-system, name: kube-dns}], allowedPrivateCidrs: [198.18.0.0/24]}',
  ...['friend', 'storage', 'wire'].map((name) => `Vpc ${name} {}`),
  ...Object.entries(physicalNetworks).map(
    ([name, { vlan, prefixes, spec }]) =>
      `Subnet ${name} {type: External, physical: {providerNetwork: physnet, vlan: ${vlan}}, cidrs: [${prefixes[0]}0/24, "${prefixes[1]}/64"],
        gateways: [${prefixes[0]}1, "${prefixes[1]}1"], allowedNamespaces: {from: All}, ${spec}}`,
  ),
  subnet('central', 'default', 1, 'egress: {mode: Centralized, gateways: [default]}'),
  subnet('closed', 'default', 2, 'egress: {mode: None}'),
  subnet('private', 'default', 3, 'isolation: {mode: Private}'),
  subnet(
    'ports',
    'default',
    31,
    `isolation: {mode: Private, allowFrom: [{subnet: friend, ports: [{protocol: TCP, port: 81, endPort: ${port - 1}}]},
    {subnet: default, ports: [{protocol: TCP, port: 80}, {protocol: TCP, port: ${port}}, {protocol: UDP}]}]}`,
  ),
  `Subnet grown {vpc: default, cidrs: [10.32.0.0/24], ${selects('place', 'grown')}}`,
  subnet('announced', 'default', 10, 'egress: {snat: Disabled}'),
  // It has rows without any node. A static route of the nodes' router stands for its sessions.
  'BGPPeer fabric {nodeSelector: {matchLabels: {rack: none}}, localASN: 65001, routers: [{address: 172.30.0.254}], announce: [{subnet: announced}]}',
  subnet('tenant', 'tenant', 7),
  subnet('open-tenant', 'tenant', 21, 'egress: {mode: Distributed}'),
  'Gateway on-node {vpc: default, placement: {preferredNodes: [n2]}, external: {nodeAddress: true}}',
  subnet('node-gateway', 'default', 22, 'egress: {mode: Centralized, gateways: [on-node]}'),
  subnet('friend', 'friend', 8),
  subnet('storage', 'storage', 9, 'allowedNamespaces: {from: All}'),
  ...(['default', 'tenant'] as const).flatMap((vpc) => [
    `VpcPeering ${vpc} {vpc: ${vpc}, peer: friend}`,
    `Gateway ${vpc} {vpc: ${vpc}, placement: {preferredNodes: [n2]},
      external: {subnet: campus, addresses: ${JSON.stringify(Object.values(sources).flatMap((each) => each[vpc]))}}}`,
    `Gateway ${vpc}-annex {vpc: ${vpc}, placement: {preferredNodes: [n2]}, floatingAddresses: Distributed, external: {subnet: annex}}`,
    `Egress ${vpc}-all {${selects('all')}, gateways: [${vpc}], snatAddresses: ${JSON.stringify(sources.Egress[vpc])}}`,
    `Egress ${vpc}-partners {${selects('partners')}, priority: 1, destinations: ${partners}, gateways: [${vpc}],
      snatAddresses: ${JSON.stringify(sources['Egress for partners'][vpc])}}`,
  ]),
  `Egress service {${selects('service')}, priority: 300, gateways: [default], snatService: {namespace: public, name: outer}}`,
  'LoadBalancerIPPool campus {subnet: campus, serviceSelector: {matchLabels: {pool: gateway}}}',
  `LoadBalancerIPPool nodes {cidrs: ${JSON.stringify(nodePool)}, serviceSelector: {matchLabels: {pool: nodes}}}`,
];

/** The edit by which one of these Subnets gains IPv6. */
export const secondFamily = subnet('grown', 'default', 32);

/** The addresses of the routed Gateway, and of its node. */
export const routed = { gateway: ['10.12.0.9', 'fd01:12::9'], node: ['10.12.0.1', 'fd01:12::1'] } as const;

/** The networks of features that only ovn-trace judges. */
export const fabric: readonly string[] = [
  'ProviderNetwork routed {uplinks: [{routed: true}]}',
  `Subnet fabric {type: External, physical: {providerNetwork: routed}, cidrs: [10.12.0.0/24, "fd01:12::/64"], gateways: ${JSON.stringify(routed.node)}}`,
  `Gateway routed {vpc: default, ${rates}, external: {subnet: fabric, addresses: ${JSON.stringify(routed.gateway)}}}`,
  'Subnet plain {type: Unmanaged, allowedNamespaces: {from: All}}',
  `VpcClass shared {sharedVpc: default, limits: {claims: 1, subnets: 1, ipv4Addresses: 256},
    ranges: [{cidr: 10.64.0.0/16, prefixLength: 24}, {cidr: "fd00:64::/48", prefixLength: 64}]}`,
  subnet('routed', 'default', 11, 'egress: {mode: Centralized, gateways: [routed]}'),
  subnet('stretched', 'default', 13, 'evpn: {vni: 100}, excludes: [10.13.0.200-10.13.0.250, "fd01:13::f000"]'),
];

/** The policies of the features with `admin`. */
export const clusterPolicies: readonly string[] = [
  `ClusterNetworkPolicy guarded {tier: Admin, priority: 10, subject: {pods: {${selects('guarded')}}},
    ingress: [{action: Accept, from: [${podsOf('friend')}]}, {action: Deny, from: [${podsOf('peer')}]}],
    egress: [{action: Accept, to: [{networks: [172.30.0.11/32, "fd30::11/128"]}, {nodes: {matchLabels: {kubernetes.io/hostname: n2}}}]},
      {action: Deny, to: [{networks: ${partners}}]}]}`,
  `ClusterNetworkPolicy named {tier: Admin, priority: 20, subject: {pods: {${selects('named')}}},
    egress: [{action: Accept, to: [${podsOf('kube-system')}, {domainNames: [${domainName}]}]}, {action: Deny, to: [{networks: [0.0.0.0/0, "::/0"]}]}]}`,
];

/** The pods at the other ends of the paths. */
export const others = {
  peer: { key: 'peer/p', node: 'n2', place: 'default' },
  neighbour: { key: 'peer/neighbour', node: 'n1', place: 'default' },
  friend: { key: 'friend/p', node: 'n2', place: 'friend' },
  'public pod': { key: 'public/p', node: 'n2', place: 'default' },
  store: { key: 'store/p', node: 'n2', place: 'storage' },
  DNS: { key: 'kube-system/p', node: 'n2', place: 'default' },
} as const;

/** What leads to them. */
export const waysToOthers: readonly string[] = [
  service('peer/web', 4, 0, 'type: NodePort', 'none', peerNodePort),
  service('public/outer', 4, 1, onGateway, 'gateway'),
  service('kube-system/kube-dns', 4, 2, 'type: ClusterIP').replaceAll('port: 80', 'port: 53'),
  'IP public/public {subnet: campus, floating: true, target: {kind: Pod, name: p}}',
];

/** What every pod of the table has, in namespace `c<index>`. */
export const waysToPod = (index: number): readonly string[] => [
  service(
    `c${index}/local`,
    1,
    index,
    `type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: ${firstPorts.health + index}`,
    'nodes',
    firstPorts.local + index,
  ),
  service(`c${index}/cluster`, 3, index, 'type: NodePort', 'none', firstPorts.cluster + index),
];

/** The additional interfaces that its labels can give it. */
export const attachments = (index: number): readonly string[] => [
  `NetworkAttachment c${index}/storage {podSelector: {matchLabels: {storage: "yes"}}, interface: net1, subnet: storage}`,
  `NetworkAttachment c${index}/wire {podSelector: {matchLabels: {wire: "yes"}}, interface: net2, subnet: wire,
    routes: [{destination: 0.0.0.0/0}, {destination: "::/0"}]}`,
];

/** The labels of a pod with these features. */
export const labelsOf = (names: readonly string[]): Readonly<Record<string, string>> => ({
  place: placeOf(names),
  ...Object.fromEntries(names.flatMap((name) => (features[name]!.label ? [[features[name]!.label, 'yes']] : []))),
});

/** That pod. */
export function podWith(names: readonly string[], index: number): string {
  const ports = ['TCP', 'UDP'].map(
    (protocol) => `{containerPort: ${port}, hostPort: ${firstPorts.host + index}, protocol: ${protocol}}`,
  );
  const container = `{name: main, image: none, ports: [${ports.join(', ')}], readinessProbe: {tcpSocket: {port: ${port}}}}`;
  return `Pod c${index}/p {nodeName: n1, terminationGracePeriodSeconds: 0, containers: [${container}]} with {labels: ${JSON.stringify(labelsOf(names))}}`;
}

/** The objects of these features. */
export const objectsOf = (names: readonly string[], index: number): readonly string[] =>
  names.flatMap((name) => features[name]!.objects?.(`c${index}`, index, placeOf(names)) ?? []);
