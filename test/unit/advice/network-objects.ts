// Objects for the cures of networks and of references.
import { agent, inNamespace, node, web } from './case.ts';

export const other = (cidr: string, more = '', vpc = 'red'): string =>
  `Subnet other {vpc: ${vpc}, cidrs: [${cidr}], ${more}}`;
export const blue = (cidr: string): readonly string[] => ['Vpc blue {}', other(cidr, '', 'blue')];
export const peering = (more = '', name = 'both'): string => `VpcPeering ${name} {vpc: red, peer: blue, ${more}}`;
export const attached = (more: string): string => `Vpc red {nodeAttachment: {${more}}}`;
export const ownJoin = 'cidrs: [100.70.0.0/16], interface: ovn1';
export const through = (name: string, more = ''): string =>
  web(`egress: {mode: Centralized, gateways: [${name}], ${more}}`);
export const allowing = (name: string): string => web(`isolation: {mode: Private, allowFrom: [{subnet: ${name}}]}`);
export const routing = (hop: string, to = '10.9.0.0/24'): string =>
  `Vpc red {staticRoutes: [{name: out, destination: ${to}, nextHops: [${hop}]}]}`;
export const using = (name: string): string => `Vpc red {clusterServices: [{namespace: s, name: ${name}}]}`;
export const service = (name: string, address: string): string =>
  `Service s/${name} {clusterIP: ${address}, clusterIPs: [${address}], ports: [{port: 80, protocol: TCP}]}`;
export const provider = (uplink: string): string => `ProviderNetwork second {uplinks: [{${uplink}}]}`;
export const bothUplinks = agent('n1').replace(
  'state: Ready}',
  'state: Ready}, {name: second, interface: eth2, bridge: br-second, state: Ready}',
);
export const nowhere = 'nodeSelector: {matchLabels: {edge: "yes"}}';
export const labelled = node('n1', '172.30.0.11').replace('with {', 'with {labels: {edge: "yes"}, ');
export const defaultGateway = 'Gateway theirs {vpc: default, external: {subnet: campus}, placement: {replicas: 1}}';
export const privateService = [
  'Vpc blue {}',
  other('10.2.0.0/24', inNamespace('s'), 'blue'),
  'Pod s/server {nodeName: n1}',
  service('inner', '10.96.0.9'),
  'EndpointSlice s/inner with {labels: {kubernetes.io/service-name: inner}, addressType: IPv4, ports: [{port: 80, protocol: TCP}], endpoints: [{addresses: [10.2.0.2], targetRef: {kind: Pod, namespace: s, name: server}}]}',
];
