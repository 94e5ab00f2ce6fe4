/** What a plan changes about the connections that policies allow. */

import { equal } from '../../../store/equal.ts';
import type { ClusterPolicy, PodNetwork } from '../../pod-network.ts';
import { enforcementChanges, rangeModeChanges } from '../enforcement.ts';
import { type Effect, gain, lose, type PlanFeature, without } from '../feature.ts';
import { peerChanges } from '../peer-changes.ts';
import { ruleChanges } from '../rule-changes.ts';

/** Policies that begin or cease to select a pod. */
export const selectionPlan: PlanFeature = {
  networkEffects: (was, is) => [...isolationEffects(was, is), ...clusterPolicyEffects(was, is)],
};

/** Policies that go on selecting a pod, and whose rules or peers change. */
export const rulesPlan: PlanFeature = {
  networkEffects: (was, is, { before, after }, pod) => [
    ...ruleChanges(before.world, after.world, was, is),
    ...peerChanges(before.world, after.world, pod),
  ],
};

/** A change of `spec.policyEnforcement` or `spec.policyRanges`. */
export const enforcementPlan: PlanFeature = {
  podEffects: ({ before, after }, pod) => [
    ...enforcementChanges(before, after, pod),
    ...rangeModeChanges(before, after, pod),
  ],
};

/** The effects of NetworkPolicies and SecurityGroups that begin or cease to select an interface. */
export function* isolationEffects(
  was: Pick<PodNetwork, 'policies'>,
  is: Pick<PodNetwork, 'policies'>,
): Iterable<Effect> {
  const isAlike = [was, is].every(({ policies }) => equal(policies.ingress, policies.egress));
  for (const direction of isAlike ? (['ingress'] as const) : (['ingress', 'egress'] as const)) {
    const verb = isAlike ? 'accept and open' : direction === 'ingress' ? 'accept' : 'open';
    const added = without(is.policies[direction], was.policies[direction]);
    const removed = without(was.policies[direction], is.policies[direction]);
    const closed = was.policies[direction].length === 0;
    if (added.length > 0)
      yield closed
        ? lose(`${verb} only connections that ${added.join(', ')} allows`)
        : gain(`${verb} also connections that ${added.join(', ')} allows`);
    if (removed.length > 0)
      yield is.policies[direction].length === 0
        ? gain(`${verb} every connection: no policy selects them any more`)
        : lose(`no longer ${verb} what ${removed.join(', ')} allowed`);
  }
}

/** What an administrator's policies change. Those that deny nothing take nothing away. */
function clusterPolicyEffects(was: PodNetwork, is: PodNetwork): readonly Effect[] {
  return (['ingress', 'egress'] as const).flatMap((direction) => {
    const [before, after] = [was, is].map(({ clusterPolicies }) => clusterPolicies[direction]) as [
      readonly ClusterPolicy[],
      readonly ClusterPolicy[],
    ];
    const verb = direction === 'ingress' ? 'accept' : 'open';
    const changed = (left: readonly ClusterPolicy[], right: readonly ClusterPolicy[]) =>
      left.filter(({ name, denies }) => !right.some((each) => each.name === name && each.denies === denies));
    return [
      ...changed(after, before).map(({ name, denies }) =>
        denies
          ? lose(`${verb} no connections that ClusterNetworkPolicy ${name} denies`)
          : gain(`${verb} connections that ClusterNetworkPolicy ${name} accepts`),
      ),
      ...changed(before, after)
        .filter(({ name }) => !after.some((each) => each.name === name))
        .map(({ name }) => gain(`${verb} connections without regard to ClusterNetworkPolicy ${name}`)),
    ];
  });
}
