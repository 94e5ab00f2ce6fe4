// What an entry of the table of cures is made of.

/**
 * What a user does at once: objects to create or replace, as `sketch` of test/support/topology/history.ts reads them. `-Kind/name` deletes an object,
 * and `~Kind/name` asks for a deletion that a finalizer holds up. In a cure, `$1` is what the first group of its advice has matched.
 */
export type Step = string | readonly string[];

/** A smallest world in which an object has a reason, and each way out that its message names. */
export interface Trouble {
  /** What is added to `campus`. */
  readonly world: readonly Step[];
  /** `Kind/[namespace/]name` of the object with the reason. */
  readonly object: string;
  /** Words of the message, and the steps that follow them. */
  readonly cures: readonly (readonly [advice: RegExp, ...steps: readonly Step[]])[];
  /** The object whose rows must stay as they are, unless the cure changes or deletes it. */
  readonly incumbent?: string;
}

/** A reason that no set of objects gives. */
export interface Elsewhere {
  readonly needs:
    | 'a node'
    | 'the secondary role'
    | 'a database'
    | 'another cluster'
    | 'thousands of objects'
    | 'time'
    | 'a bug';
  /** The test that brings it about, below test/. */
  readonly test: string;
  /** What that test calls it, if not by the reason. */
  readonly as?: string;
}

/** The entry of one reason. */
export type Entry = readonly Trouble[] | Elsewhere;

export const inNamespace = (name: string): string =>
  `namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ${name}}}`;

/** A private Vpc with a Subnet for namespace t. */
export const red = ['Vpc red {}', web()];

/** The Subnet of {@link red}, with further fields or another range. */
export function web(more = '', cidr = '10.1.0.0/24'): string {
  return `Subnet web {vpc: red, cidrs: [${cidr}], ${inNamespace('t')}, ${more}}`;
}

export const pod = (name: string, node = 'n1'): string =>
  `Pod t/${name} {nodeName: ${node}} with {labels: {app: ${name}}}`;

export const app = (name: string): string => `podSelector: {matchLabels: {app: ${name}}}`;

/** A Gateway of {@link red} that one node satisfies. */
export const gateway = (name: string, external = '', placement = 'replicas: 1'): string =>
  `Gateway ${name} {vpc: red, external: {subnet: campus, ${external}}, placement: {${placement}}}`;

export const node = (name: string, address: string): string =>
  `Node ${name} with {status: {addresses: [{type: InternalIP, address: ${address}}], conditions: [{type: Ready, status: "True"}]}}`;

/** What the agent of a node reports: the state of its uplink, and further fields of the status. */
export const agent = (name: string, state = 'Ready', more = '', spec = ''): string =>
  `NodeNetwork ${name} {${spec}} with {status: {chassis: ${name}, providerNetworks: [{name: physnet, interface: eth1, bridge: br-physnet, state: ${state}}], ${more}}}`;

/** A Subnet on a VLAN, with further fields. */
export const vlan = (more = '', cidr = '10.7.0.0/24'): string =>
  `Subnet vlan {type: External, physical: {providerNetwork: physnet, vlan: 7}, cidrs: [${cidr}], gateways: [10.7.0.1], allowedNamespaces: {from: All}, ${more}}`;

/** The NetworkConfig of `campus`, with further fields. */
export const config = (more: string): string =>
  `NetworkConfig default {serviceCidrs: [10.96.0.0/16, "fd96::/112"], ${more}}`;
