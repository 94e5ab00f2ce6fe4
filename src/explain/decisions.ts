/** The policies behind the numbers that samples of their decisions have. */

import type { Inputs } from '../model/facts.ts';
import { inForce } from '../model/policies/cluster-network-policies.ts';
import { type Decision, decisionNumber } from '../model/policies/policy-decisions.ts';
import { compare } from '../model/precedence.ts';
import type { World } from '../store/store.ts';
import { isolates, limitersOfSet } from '../topology/policies/pod-set-members.ts';

/** What a number stands for. */
export interface NamedDecision {
  /** What IPFIX has as observationPointId. */
  readonly number: number;
  readonly decision: Decision;
  readonly direction: 'ingress' | 'egress';
  /** Whether a rule says so. If not, the connection was dropped because no rule allows it. */
  readonly rule: boolean;
  /** The policy that decided, as `NetworkPolicy shop/db`. Several, if they select the same pods and none of their rules allows it. */
  readonly policies: readonly string[];
}

const directions = ['ingress', 'egress'] as const;

/** All that the policies of a cluster can decide, by the name of the first policy. */
export function namedDecisions(world: World<Inputs>): readonly NamedDecision[] {
  const order = ({ policies, direction, decision }: NamedDecision): string =>
    [...policies, direction, decision].join(' ');
  return [
    ...[...ofNetworkPolicies(world), ...ofSecurityGroups(world)],
    ...[...ofClusterPolicies(world), ...ofPodSets(world)],
  ].sort((a, b) => compare(order(a), order(b)));
}

/** A decision by a rule. */
function byRule(kind: string, key: string, direction: 'ingress' | 'egress', decision: Decision): NamedDecision {
  const number = decisionNumber(`${kind}/${key}`, direction, decision);
  return { number, decision, direction, rule: true, policies: [`${kind} ${key}`] };
}

const ofNetworkPolicies = (world: World<Inputs>): readonly NamedDecision[] =>
  world.all('NetworkPolicy').flatMap((key) => {
    const policy = world.get('NetworkPolicy', key);
    return directions
      .filter((direction) => (policy?.[direction] ?? []).length > 0)
      .map((direction) => byRule('NetworkPolicy', key, direction, 'Allowed'));
  });

const ofSecurityGroups = (world: World<Inputs>): readonly NamedDecision[] =>
  world.all('SecurityGroup').flatMap((key) => {
    const spec = world.get('SecurityGroup', key)?.spec;
    return directions
      .filter((direction) => (spec?.[direction] ?? []).length > 0)
      .map((direction) => byRule('SecurityGroup', key, direction, 'Allowed'));
  });

const ofClusterPolicies = (world: World<Inputs>): readonly NamedDecision[] =>
  world.all('ClusterNetworkPolicy').flatMap((key) =>
    directions.flatMap((direction) => {
      const rules = world.get('ClusterNetworkPolicy', key)?.[direction].flatMap((rule) => inForce(rule) ?? []) ?? [];
      const has = (action: string) => rules.some((rule) => rule.action === action);
      return [
        ...(has('Accept') ? [byRule('ClusterNetworkPolicy', key, direction, 'Allowed')] : []),
        ...(has('Deny') ? [byRule('ClusterNetworkPolicy', key, direction, 'Dropped')] : []),
      ];
    }),
  );

/** What no rule allows: the set of the selected pods drops it. */
const ofPodSets = (world: World<Inputs>): readonly NamedDecision[] =>
  world.all('PodSet').flatMap((set) =>
    directions
      .filter((direction) => isolates(world, set, direction))
      .map((direction) => {
        const policies = limitersOfSet(world, set, direction).map((limiter) => limiter.join(' '));
        const number = decisionNumber(`PodSet/${set}`, direction, 'Dropped');
        return { number, decision: 'Dropped', direction, rule: false, policies };
      }),
  );
