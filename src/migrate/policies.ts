/**
 * Policies of Calico and Cilium in the three tiers of Kubernetes. Both plugins have ordered rules that allow or deny, and drop what no rule allows.
 *
 *   tier Admin       rules that deny, and rules that allow where a NetworkPolicy can't: before a denial, for many namespaces, by name
 *   NetworkPolicy    what a policy of one namespace allows, and that it drops the rest
 *   tier Baseline    that a policy of many namespaces drops the rest
 *
 * A ClusterNetworkPolicy knows no clients but pods. For the others, a policy of many namespaces also becomes a NetworkPolicy in each.
 */
import type { LabelSelector } from '../api/index.ts';
import { selects } from '../model/kubernetes/selector.ts';
import { formatCidr, parseCidr, without } from '../net/cidr.ts';
import { equal } from '../store/equal.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import { migrateAdminPolicies } from './admin-network-policies.ts';
import { type ClusterPolicy, type ClusterRule, type Direction, type Port, peersField } from './cluster-policies.ts';
import type { Field, Fields, Source } from './field.ts';
import type { Migration } from './migration.ts';
import { everywhere, nameLabel, partsOf, type Requirement, rangesOf, selectorFrom, written } from './values.ts';

/** The pods that fulfil all conditions. */
export interface PodSet {
  readonly namespaces: readonly Requirement[];
  readonly pods: readonly Requirement[];
}

export const allPods: PodSet = { namespaces: [], pods: [] };

export const inNamespace = (name: string): PodSet => ({
  namespaces: [{ key: nameLabel, operator: 'In', values: [name] }],
  pods: [],
});

/** The pods that are in one of the left sets and in one of the right ones. */
export const inBoth = (left: readonly PodSet[], right: readonly PodSet[]): readonly PodSet[] =>
  left.flatMap((a) =>
    right.map((b) => ({ namespaces: [...a.namespaces, ...b.namespaces], pods: [...a.pods, ...b.pods] })),
  );

/** The other end of a connection. */
export type Peer =
  | { readonly type: 'anybody' }
  | { readonly type: 'pods'; readonly set: PodSet }
  | { readonly type: 'networks'; readonly cidr: string; readonly except: readonly string[] }
  | { readonly type: 'nodes'; readonly selector: LabelSelector }
  | { readonly type: 'name'; readonly name: string };

export interface Policy {
  readonly from: Source;
  readonly name: string;
  /** Absent: it is a policy of the cluster. */
  readonly namespace: string | undefined;
  readonly subjects: readonly PodSet[];
  /** The directions in which its pods drop what no rule allows. */
  readonly isolates: readonly Direction[];
}

export interface Rule {
  readonly policy: Policy;
  readonly field: Field;
  readonly direction: Direction;
  readonly allows: boolean;
  /** Those of the policy, or a part of them. */
  readonly subjects: readonly PodSet[];
  readonly peers: readonly Peer[];
  /** None: every protocol. */
  readonly ports: readonly Port[];
}

/** Whether two rules may be about the same pod. */
export const mayMeet = (a: Rule, b: Rule): boolean =>
  a.direction === b.direction &&
  (a.policy.namespace ?? b.policy.namespace) === (b.policy.namespace ?? a.policy.namespace);

/** Writes the policies. @param rules those of all policies; the first that matches decides */
export function writePolicies(migration: Migration, policies: readonly Policy[], rules: readonly Rule[]): void {
  const known = knownNamespaces(migration);
  const byPolicy = new Map<Policy, Rule[]>();
  for (const rule of rules) getOrCreate(byPolicy, rule.policy, () => []).push(rule);
  for (const policy of policies) {
    const own = byPolicy.get(policy) ?? [];
    const allowing = own.flatMap((rule, index) => (rule.allows ? withoutDenied(rule, own.slice(0, index)) : []));
    if (policy.namespace === undefined) writeForOutside(migration, policy, allowing, known);
    else writeNetworkPolicies(migration, policy, policy.namespace, policy.isolates, allowing);
  }
  const denials = rules.flatMap((rule, index) => (rule.allows ? [] : [{ rule, index }]));
  const admin = rules.flatMap((rule, at) => {
    const isBeforeDenial = denials.some(({ rule: other, index }) => index > at && mayMeet(rule, other));
    const converted = adminRule(rule, isBeforeDenial);
    return converted ? [{ rule, converted }] : [];
  });
  migrateAdminPolicies(migration, { admin: inRuns(admin), baseline: policies.flatMap(baselineOf) });
}

/** A ClusterNetworkPolicy can't deny clients by address. So a rule does not admit the networks that its policy has denied before. */
function withoutDenied(rule: Rule, earlier: readonly Rule[]): Rule {
  const denied = earlier
    .filter(({ allows, direction, ports }) => !allows && direction === 'ingress' && ports.length === 0)
    .filter(({ subjects }) => equal(subjects, rule.subjects))
    .flatMap(({ peers }) => peers.flatMap((peer) => (peer.type === 'networks' ? cidrsOf(peer) : [])));
  if (rule.direction !== 'ingress' || denied.length === 0) return rule;
  const peers = rule.peers.flatMap((peer): readonly Peer[] => {
    if (peer.type === 'networks') return networkPeers(peer.cidr, [...peer.except, ...denied]);
    if (peer.type !== 'anybody') return [peer];
    return [{ type: 'pods', set: allPods }, ...everywhere.flatMap((cidr) => networkPeers(cidr, denied))];
  });
  return { ...rule, peers };
}

const cidrsOf = ({ cidr, except }: Extract<Peer, { type: 'networks' }>): readonly string[] =>
  without(parseCidr(cidr)!, rangesOf(except)).map(formatCidr);

const knownNamespaces = ({ current }: Migration): readonly string[] => [
  ...new Set(
    current.flatMap((each) => (each.kind === 'Namespace' ? each.name : each.at('metadata', 'namespace').peek || [])),
  ),
];

/** Clients that are no pods, for a policy of the cluster. */
function writeForOutside(
  migration: Migration,
  policy: Policy,
  allowing: readonly Rule[],
  known: readonly string[],
): void {
  if (!policy.isolates.includes('ingress')) return;
  const outside = allowing.map((rule) => ({ ...rule, peers: rule.peers.filter(({ type }) => type !== 'pods') }));
  // Without the Namespace its labels are unknown.
  const isByName = policy.subjects.every(({ namespaces }) => namespaces.every(({ key }) => key === nameLabel));
  const named = policy.subjects.map(
    ({ namespaces }) => namespaces.find(({ key, operator }) => key === nameLabel && operator === 'In')?.values,
  );
  const candidates = isByName
    ? [...known, ...named.flatMap((names) => names ?? [])]
    : migration.namespaces.map(({ name }) => name);
  const covered = [...new Set(candidates)].filter((namespace) =>
    writeNetworkPolicies(migration, policy, namespace, ['ingress'], outside),
  );
  if (isByName && named.every(Boolean)) return;
  const where =
    covered.length === 0
      ? 'Add the Namespaces to these files'
      : `It is written for ${covered.join(', ')}. Copy it to each further namespace`;
  policy.from.note(
    `A ClusterNetworkPolicy denies only clients that are pods. Other clients need a NetworkPolicy in each namespace. ${where}.`,
    true,
  );
}

/** Writes one for each selector of pods. @returns whether the policy has pods in the namespace */
function writeNetworkPolicies(
  migration: Migration,
  policy: Policy,
  namespace: string,
  directions: readonly Direction[],
  allowing: readonly Rule[],
): boolean {
  const labels = migration.labelsOfNamespace(namespace);
  const here = (sets: readonly PodSet[]): readonly string[] =>
    sets
      .filter(({ namespaces }) => selects(selectorFrom(namespaces), labels))
      .map(({ pods }) => JSON.stringify(selectorFrom(pods)));
  const specs = new Map<string, Map<Direction, Fields[]>>();
  const rulesOf = (selector: string, direction: Direction): Fields[] =>
    getOrCreate(
      getOrCreate(specs, selector, () => new Map()),
      direction,
      () => [],
    );
  for (const selector of here(policy.subjects)) for (const direction of directions) rulesOf(selector, direction);
  for (const { direction, subjects, peers, ports } of allowing) {
    const listed = peers.flatMap((peer) => networkPolicyPeer(peer, namespace));
    const isAnybody = peers.some(({ type }) => type === 'anybody');
    if (!directions.includes(direction) || (listed.length === 0 && !isAnybody)) continue;
    const rule = written({
      [peersField[direction]]: isAnybody ? [] : listed,
      ports: ports.map((port) => written({ ...port })),
    });
    for (const selector of new Set(here(subjects))) rulesOf(selector, direction).push(rule);
  }
  for (const [selector, rules] of specs) {
    const spec = {
      podSelector: JSON.parse(selector) as Fields,
      policyTypes: [...rules.keys()].map((direction) => (direction === 'ingress' ? 'Ingress' : 'Egress')),
      ingress: rules.get('ingress'),
      egress: rules.get('egress'),
    };
    migration.add('NetworkPolicy', policy.name, spec, { namespace, from: policy.from });
  }
  return specs.size > 0;
}

function networkPolicyPeer(peer: Peer, namespace: string): readonly Fields[] {
  if (peer.type === 'networks') return [{ ipBlock: written({ cidr: peer.cidr, except: peer.except }) }];
  if (peer.type !== 'pods') return [];
  const [namespaceSelector, podSelector] = [selectorFrom(peer.set.namespaces), selectorFrom(peer.set.pods)];
  const isHere = equal(namespaceSelector, selectorFrom(inNamespace(namespace).namespaces));
  return [
    isHere
      ? { podSelector }
      : written({ namespaceSelector, podSelector: peer.set.pods.length > 0 ? podSelector : undefined }),
  ];
}

/** The rule in tier Admin, for the peers that need one. */
function adminRule(rule: Rule, isBeforeDenial: boolean): ClusterRule | undefined {
  const { policy, field, direction, allows, ports } = rule;
  const isolates = policy.isolates.includes(direction);
  const hasNetworkPolicy = allows && isolates && policy.namespace !== undefined;
  const needed = rule.peers.filter(
    ({ type }) => !hasNetworkPolicy || isBeforeDenial || type === 'name' || type === 'nodes',
  );
  if (direction === 'ingress' && needed.some(({ type }) => type !== 'pods')) {
    const limit = 'A ClusterNetworkPolicy knows only clients that are pods, by their labels.';
    if (!allows)
      field.note(
        `${limit} Other clients get in if any NetworkPolicy admits them, or if none selects the pod. Check those of these pods.`,
        true,
      );
    else if (!isolates) field.note(`${limit} Admit the others in the NetworkPolicies that select these pods.`);
    else if (needed.some(({ type }) => type === 'networks') && (isBeforeDenial || policy.namespace === undefined))
      field.note(`${limit} It may deny pods that have these addresses.`);
  }
  const peers = needed.flatMap((peer) => clusterPeers(peer, direction));
  if (peers.length === 0) return undefined;
  if (ports.some(({ port }) => typeof port === 'string'))
    field.note('In a ClusterNetworkPolicy, a named port has the protocol that the pod gives it.', allows);
  return { action: allows ? 'Accept' : 'Deny', peers, ports };
}

function clusterPeers(peer: Peer, direction: Direction): readonly Fields[] {
  if (peer.type === 'pods') return [podsOf(peer.set)];
  if (direction === 'ingress') return peer.type === 'anybody' ? [podsOf(allPods)] : [];
  if (peer.type === 'anybody') return [podsOf(allPods), { networks: everywhere }];
  if (peer.type === 'nodes') return [{ nodes: peer.selector }];
  if (peer.type === 'name') return [{ domainNames: [peer.name] }];
  return partsOf(cidrsOf(peer), 25).map((networks) => ({
    networks,
  }));
}

/** A network without some others; nothing if they cover it. Both must be valid. */
export function networkPeers(cidr: string, others: readonly string[]): readonly Peer[] {
  const network = parseCidr(cidr)!;
  if (without(network, rangesOf(others)).length === 0) return [];
  const except = others.filter((other) => without(parseCidr(other)!, [network]).length === 0);
  return [{ type: 'networks', cidr, except: [...new Set(except)] }];
}

const podsOf = ({ namespaces, pods }: PodSet): Fields =>
  pods.length === 0
    ? { namespaces: selectorFrom(namespaces) }
    : { pods: { namespaceSelector: selectorFrom(namespaces), podSelector: selectorFrom(pods) } };

/** A ClusterNetworkPolicy has one subject, so each run of rules with the same pods becomes one for each set of them. */
function inRuns(rules: readonly { readonly rule: Rule; readonly converted: ClusterRule }[]): readonly ClusterPolicy[] {
  const runs: { first: Rule; ingress: ClusterRule[]; egress: ClusterRule[] }[] = [];
  for (const { rule, converted } of rules) {
    const { first } = runs.at(-1) ?? {};
    if (first?.policy !== rule.policy || !equal(first.subjects, rule.subjects))
      runs.push({ first: rule, ingress: [], egress: [] });
    runs.at(-1)![rule.direction].push(converted);
  }
  return runs.flatMap(({ first: { policy, subjects }, ingress, egress }) => {
    const name = policy.namespace === undefined ? policy.name : `${policy.namespace}-${policy.name}`;
    return subjects.map((set) => ({ name, from: policy.from, subject: podsOf(set), ingress, egress }));
  });
}

function baselineOf({ from, name, namespace, subjects, isolates }: Policy): readonly ClusterPolicy[] {
  if (namespace !== undefined || isolates.length === 0) return [];
  const [ingress = [], egress = []] = (['ingress', 'egress'] as const).map((direction) =>
    isolates.includes(direction)
      ? [{ action: 'Deny', peers: clusterPeers({ type: 'anybody' }, direction), ports: [] }]
      : [],
  );
  return subjects.map((set) => ({ name: `${name}-rest`, from, subject: podsOf(set), ingress, egress }));
}
