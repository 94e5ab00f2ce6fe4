// A cluster without servers in which Subnetes runs beside another network plugin, and every request that this role refuses.
import { campus } from './history.ts';

export const secondaryConfig = (more = ''): string =>
  `NetworkConfig default {role: Secondary, podCidrs: [10.244.0.0/16, "fd44::/56"], serviceCidrs: [10.96.0.0/16, "fd96::/112"], ${more}}`;

const open = 'allowedNamespaces: {from: All}';
export const ownLabel = 'with {labels: {service.kubernetes.io/service-proxy-name: subnetes}}';
export const attachment = (more = ''): string =>
  `NetworkAttachment t/lan {podSelector: {matchLabels: {app: db}}, interface: net1, subnet: lan, ${more}}`;
export const service = (more = ''): string =>
  `Service t/db {clusterIP: 10.96.0.9, clusterIPs: [10.96.0.9], ipFamilies: [IPv4], ports: [{port: 80}], ${more}}`;
export const vpcClass = (more = '', cidr = '10.64.0.0/16'): string =>
  `VpcClass standard {ranges: [{cidr: ${cidr}, prefixLength: 24}], limits: {claims: 2, subnets: 4, ipv4Addresses: 2048}, ${more}}`;
export const team = 'Namespace team with {labels: {subnetes.io/vpc-class: standard}}';

/** The Vpc `red` with a Gateway and the Subnet `lan`, in which the pod `t/db` has net1. The pod `t/plain` has no interface of ours. */
export const besideAnotherPlugin: readonly string[] = [
  secondaryConfig(),
  ...campus.filter((line) => !/^\w+ default /.test(line)),
  'Vpc red {}',
  'Gateway edge {vpc: red, external: {subnet: campus}}',
  `Subnet lan {vpc: red, cidrs: [10.70.1.0/24, "fd70:1::/64"], ${open}}`,
  attachment(),
  ...['db', 'plain'].map(
    (name) => `Pod t/${name} {nodeName: n1, containers: [{name: c, image: c}]} with {labels: {app: ${name}}}`,
  ),
];

/** One request. The last line of `lines` is the refused object. */
export interface RefusedRequest {
  readonly lines: readonly string[];
  /** Words of the alternative in the message. */
  readonly advice: RegExp;
  /** The steps that follow this advice, as in test/unit/advice. */
  readonly fix: readonly string[];
}

const request = (lines: string | readonly string[], advice: RegExp, ...fix: readonly string[]): RefusedRequest => ({
  lines: [lines].flat(),
  advice,
  fix,
});
const subnet = (more: string): string => `Subnet more {vpc: red, cidrs: [10.70.2.0/24], ${more}}`;
const address = (spec: string): RefusedRequest =>
  request(`IP t/own {${spec}}`, /Create the IP again/, '-IP/t/own', `IP t/own {${spec}, interface: net1}`);
const inSystem = (namespace: string, more = ''): string =>
  `NetworkAttachment ${namespace}/lan {podSelector: {}, interface: net1, subnet: lan, ${more}}`;

export const refusedRequests: readonly RefusedRequest[] = [
  ...['hybridOverlay: {agent: Flannel}', 'misplacedPods: Evict'].map((field) =>
    request(secondaryConfig(field), /Remove the field/, secondaryConfig()),
  ),
  ...[
    'nodeAttachment: {}',
    'servicesForNodes: [{namespace: t, name: db}]',
    'exposedServices: [{namespace: t, name: db}]',
    'sharedServices: [{namespace: t, name: db, namespaceSelector: {}}]',
  ].map((field) => request(`Vpc red {${field}}`, /Remove the field.*Gateway/, 'Vpc red {}')),
  request('Vpc red {platformAccess: {clients: [{namespaceSelector: {}}]}}', /Remove the field.*eth0/, 'Vpc red {}'),
  ...['default: true', 'namespaceSelector: {}'].map((field) =>
    request(subnet(field), /Remove the field.*NetworkAttachment/, subnet(open)),
  ),
  request(
    subnet('egress: {mode: Distributed, snat: Disabled}'),
    /Remove egress.snat/,
    subnet('egress: {mode: Distributed}'),
  ),
  request(
    vpcClass(),
    /again with spec.interfaces: Additional/,
    '-VpcClass/standard',
    vpcClass('interfaces: Additional'),
  ),
  request(
    [
      vpcClass('interfaces: Additional, grants: {exposedServices: true}'),
      team,
      'VpcClaim team/main {exposedServices: [web]}',
    ],
    /Remove the field/,
    'VpcClaim team/main {}',
  ),
  address('subnet: lan, addresses: [10.70.1.50], target: {kind: Pod, name: next}'),
  address('subnet: lan, target: {kind: VirtualMachine, name: vm}'),
  address('subnet: campus, floating: true, target: {kind: Pod, name: db}'),
  request(
    'NetworkAttachment t/fast {podSelector: {}, interface: eth0, device: {resource: example.org/vf}}',
    /again with spec.subnet/,
    '-NetworkAttachment/t/fast',
    'NetworkAttachment t/fast {podSelector: {matchLabels: {app: fast}}, interface: net1, subnet: lan, device: {resource: example.org/vf}}',
  ),
  request(inSystem('kube-system'), /provision: OnRequest/, inSystem('kube-system', 'provision: OnRequest')),
  request([service(), attachment('services: [db]')], /service-proxy-name: subnetes/, `${service()} ${ownLabel}`),
  request(
    'SecurityGroup t/a {podSelector: {}, interfaces: [eth0]}',
    /Remove spec.interfaces/,
    'SecurityGroup t/a {podSelector: {}}',
  ),
  ...['cidrs: [203.0.113.0/28]', 'ranges: [203.0.113.1-203.0.113.9]'].map((field) =>
    request(
      `LoadBalancerIPPool own {${field}}`,
      /again with spec.subnet/,
      '-LoadBalancerIPPool/own',
      'LoadBalancerIPPool own {subnet: campus}',
    ),
  ),
  request('Egress out {namespaceSelector: {}, gateways: [edge]}', /spec.routes of the NetworkAttachment/),
];
