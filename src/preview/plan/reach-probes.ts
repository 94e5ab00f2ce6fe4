/** The peers and ports at which some rules can differ: one example of each that they name, and one of all others. */
import type { LabelSelector } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import type { PolicyPort, Protocol } from '../../model/kubernetes/kubernetes.ts';
import { selects } from '../../model/kubernetes/selector.ts';
import { type PodSetFacts, peerSet } from '../../model/policies/pod-sets.ts';
import { formatAddress } from '../../net/address.ts';
import { without } from '../../net/cidr.ts';
import { parseLooseCidr } from '../../net/loose.ts';
import type { Direction } from '../../northbound/policy-view.ts';
import type { World } from '../../store/store.ts';
import { namespaceLabel, type PartyPod } from '../policy-verdict.ts';

type Labels = Readonly<Record<string, string>>;

/** A workload, or a pod that stands for a selector. */
export interface Member {
  readonly name: string;
  readonly pod: PartyPod;
}

export interface Block {
  readonly cidr: string;
  readonly except?: readonly string[];
}

/** What one rule names. */
export interface Mention {
  readonly sets: readonly PodSetFacts[];
  readonly blocks: readonly Block[];
  readonly ports: readonly PolicyPort[];
}

export function isInSet(world: World<Inputs>, set: PodSetFacts, { namespace, labels }: PartyPod): boolean {
  return selects(set.podSelector, labels) && hasNamespace(world, set, namespace);
}

function hasNamespace(world: World<Inputs>, { namespace, namespaceSelector }: PodSetFacts, name: string): boolean {
  if (namespace !== undefined) return namespace === name;
  return selects(namespaceSelector, { ...world.get('Namespace', name)?.labels, [namespaceLabel]: name });
}

/** The rules of the NetworkPolicies and ClusterNetworkPolicies that select a pod. */
export function mentionsIn(world: World<Inputs>, pod: PartyPod, direction: Direction): readonly Mention[] {
  const own = world
    .all('NetworkPolicy')
    .filter((key) => key.startsWith(`${pod.namespace}/`))
    .map((key) => world.get('NetworkPolicy', key)!)
    .flatMap((policy) => (selects(policy.podSelector, pod.labels) ? (policy[direction] ?? []) : []))
    .map(({ peers, ports }) => ({
      sets: peers.flatMap((peer) => peerSet(pod.namespace, peer) ?? []),
      blocks: peers.flatMap(({ ipBlock }) => ipBlock ?? []),
      ports,
    }));
  const ofCluster = world
    .all('ClusterNetworkPolicy')
    .map((name) => world.get('ClusterNetworkPolicy', name)!)
    .flatMap((policy) => (policy.subject && isInSet(world, policy.subject, pod) ? policy[direction] : []))
    .map(({ peers, ports }) => ({
      sets: peers.flatMap((peer) => ('pods' in peer ? peer.pods : [])),
      blocks: peers.flatMap((peer) => ('networks' in peer ? peer.networks.map((cidr) => ({ cidr })) : [])),
      ports,
    }));
  return [...own, ...ofCluster];
}

/** The labels that a selector demands. */
export const labelsFor = ({ matchLabels, matchExpressions = [] }: LabelSelector = {}): Labels => ({
  ...Object.fromEntries(matchExpressions.flatMap(({ key, operator }) => (operator === 'Exists' ? [[key, '']] : []))),
  ...Object.fromEntries(
    matchExpressions.flatMap(({ key, operator, values = [] }) => (operator === 'In' ? [[key, values[0] ?? '']] : [])),
  ),
  ...matchLabels,
});

/** `[app=web]`, or `*` without labels. */
export function labelsText(labels: Labels): string {
  const pairs = Object.entries(labels).map(([key, value]) => `${key.replace(/^app\.kubernetes\.io\//, '')}=${value}`);
  return pairs.length === 0 ? '*' : `[${pairs.join(' ')}]`;
}

/** A pod of the set in each of its namespaces. */
export function standIns(world: World<Inputs>, set: PodSetFacts): readonly Member[] {
  const named = set.namespace ?? set.namespaceSelector?.matchLabels?.[namespaceLabel];
  const labels = labelsFor(set.podSelector);
  return (named === undefined ? world.all('Namespace') : [named])
    .map((namespace) => ({ name: `${namespace}/${labelsText(labels)}`, pod: { namespace, labels, ports: [] } }))
    .filter(({ pod }) => isInSet(world, set, pod));
}

/** An address near the end of a block, where rules seldom name single hosts; `undefined` if its exceptions cover it. */
export function addressIn({ cidr, except = [] }: Block): string | undefined {
  const range = parseLooseCidr(cidr);
  const part =
    range &&
    without(
      range,
      except.flatMap((each) => parseLooseCidr(each) ?? []),
    ).at(-1);
  return part && formatAddress({ family: part.family, value: part.last > part.first ? part.last - 1n : part.last });
}

/** An address of each block and of each exception, with the network as its name. */
export function addressProbes(blocks: readonly Block[]): ReadonlyMap<string, string> {
  const all = blocks.flatMap((block): readonly Block[] => [block, ...(block.except ?? []).map((cidr) => ({ cidr }))]);
  const found = new Map<string, string>();
  for (const block of [{ cidr: '0.0.0.0/0' }, ...all]) {
    const address = addressIn(block);
    if (address !== undefined) found.set(address, block.cidr.endsWith('/0') ? 'hosts outside' : block.cidr);
  }
  return found;
}

export interface PortProbe {
  readonly name: string;
  readonly protocol: Protocol;
  readonly port: number;
}

/** Stands for the ports that no rule names. */
const OTHER_PORT = 9;

/** @param receiver gives named ports their numbers */
export function portProbes(ports: readonly PolicyPort[], receiver: PartyPod | undefined): readonly PortProbe[] {
  const all: readonly PolicyPort[] = [...ports, { protocol: 'TCP' }, { protocol: 'UDP' }];
  const probes = all.flatMap(({ protocol, port, endPort }): readonly PortProbe[] => {
    if (port === undefined) return [{ name: `other ${protocol} ports`, protocol, port: OTHER_PORT }];
    const number = typeof port === 'number' ? port : receiver?.ports?.find(({ name }) => name === port)?.port;
    return number === undefined
      ? []
      : [{ name: `${protocol} ${port}${endPort ? `-${endPort}` : ''}`, protocol, port: number }];
  });
  return [...new Map(probes.map((each) => [each.name, each])).values()];
}
