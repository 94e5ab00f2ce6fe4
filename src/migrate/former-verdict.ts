/** What Calico or Cilium says about a connection, by the rules that could be read. */
import type { Inputs } from '../model/facts.ts';
import type { PolicyPort } from '../model/kubernetes/kubernetes.ts';
import type { PodSetFacts } from '../model/policies/pod-sets.ts';
import type { Judge } from '../preview/plan/reach.ts';
import { isInSet, type Mention, mentionsIn } from '../preview/plan/reach-probes.ts';
import { type Attempt, type Party, type PolicyVerdict, policyVerdict } from '../preview/policy-verdict.ts';
import type { World } from '../store/store.ts';
import type { Port } from './cluster-policies.ts';
import type { Peer, PodSet, Policy, Rule, Tier } from './rules.ts';
import { isIn, selectorFrom } from './values.ts';

const converted = new WeakMap<PodSet, PodSetFacts>();

export function factsOf(set: PodSet): PodSetFacts {
  if (!converted.has(set))
    converted.set(set, { namespaceSelector: selectorFrom(set.namespaces), podSelector: selectorFrom(set.pods) });
  return converted.get(set)!;
}

/** The part of a tier that is about one pod and direction. */
interface Applying {
  readonly first: readonly Rule[];
  /** The rules after Kubernetes' NetworkPolicies; absent if those are in another tier. */
  readonly last: readonly Rule[] | undefined;
  readonly dropsRest: boolean;
}

/** @param world has Kubernetes' own policies, which both plugins enforce too */
export function formerJudge(tiers: readonly Tier[], world: World<Inputs>): Judge {
  const tierOf = new Map(
    world
      .all('ClusterNetworkPolicy')
      .map((name) => [`ClusterNetworkPolicy ${name}`, world.get('ClusterNetworkPolicy', name)!.tier]),
  );
  return (pod, direction) => {
    const isNear = ({ namespace = pod.namespace }: Policy): boolean => namespace === pod.namespace;
    const has = (sets: readonly PodSet[]): boolean => sets.some((set) => isInSet(world, factsOf(set), pod));
    const own = (rules: readonly Rule[]): readonly Rule[] =>
      rules.filter((rule) => rule.direction === direction && isNear(rule.policy) && has(rule.subjects));
    const applying = tiers.map(
      ({ policies, rules, passesRest, kubernetesAt }): Applying => ({
        first: own(rules.slice(0, kubernetesAt)),
        last: kubernetesAt === undefined ? undefined : own(rules.slice(kubernetesAt)),
        dropsRest:
          !passesRest &&
          policies.filter(isNear).some(({ isolates, subjects }) => isolates.includes(direction) && has(subjects)),
      }),
    );
    const rules = applying.flatMap(({ first, last = [] }) => [...first, ...last]);
    return {
      mentions: [...rules.map(mentionOf), ...mentionsIn(world, pod, direction)],
      allows(attempt) {
        const verdict = policyVerdict(world, direction, attempt);
        const tier = tierOf.get(verdict.policies[0] ?? '');
        if (tier === 'Admin') return verdict.isAllowed;
        const ofNamespace = tier === undefined && verdict.policies.length > 0 ? verdict : undefined;
        const decided = decide(applying, (rule) => matches(world, rule, attempt), ofNamespace);
        return decided ?? (tier !== 'Baseline' || verdict.isAllowed);
      },
    };
  };
}

function decide(
  tiers: readonly Applying[],
  isMatch: (rule: Rule) => boolean,
  kubernetes?: PolicyVerdict,
): boolean | undefined {
  for (const { first, last, dropsRest } of tiers) {
    const early = first.find(isMatch);
    if (!early && last && kubernetes?.isAllowed) return true;
    const rule = early ?? last?.find(isMatch);
    if (rule && !rule.passes) return rule.allows;
    if (!rule && (dropsRest || (last && kubernetes))) return false;
  }
  return undefined;
}

const mentionOf = ({ peers, ports }: Rule): Mention => ({
  sets: peers.flatMap((peer) => (peer.type === 'pods' ? factsOf(peer.set) : [])),
  blocks: peers.filter((peer) => peer.type === 'networks'),
  ports: ports as readonly PolicyPort[],
});

function matches(world: World<Inputs>, { direction, peers, ports }: Rule, attempt: Attempt): boolean {
  const other = direction === 'egress' ? attempt.to : attempt.from;
  return (
    (ports.length === 0 || ports.some((port) => isPort(port, attempt))) &&
    peers.some((peer) => isPeer(world, peer, other))
  );
}

function isPort({ protocol, port, endPort }: Port, { to, protocol: used, port: number = 0 }: Attempt): boolean {
  if (protocol !== used) return false;
  if (typeof port !== 'string') return port === undefined || (port <= number && number <= (endPort ?? port));
  return (to.pod?.ports ?? []).some((each) => each.name === port && each.port === number && each.protocol === used);
}

function isPeer(world: World<Inputs>, peer: Peer, { pod, address }: Party): boolean {
  if (peer.type === 'pods') return pod !== undefined && isInSet(world, factsOf(peer.set), pod);
  if (peer.type !== 'networks') return peer.type === 'anybody';
  return !(pod && peer.isOutside) && isIn(address, [peer.cidr]) && !isIn(address, peer.except);
}
