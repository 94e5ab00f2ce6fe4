/** What changes for a pod when a policy selects it before and after, and has other rules. */
import { isDeepStrictEqual } from 'node:util';
import type { LabelSelector } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import type { PolicyPeer } from '../../model/kubernetes/kubernetes.ts';
import type { PolicyRule } from '../../model/kubernetes/network-policy-facts.ts';
import { portsOfRule } from '../../model/policies/group-ports.ts';
import type { World } from '../../store/store.ts';
import type { PodNetwork } from '../pod-network.ts';
import { isSubnetDefault, portText } from '../words.ts';
import { type Effect, expose } from './feature.ts';

type Direction = 'ingress' | 'egress';

/** The effects on one pod. */
export function ruleChanges(
  before: World<Inputs>,
  after: World<Inputs>,
  was: PodNetwork,
  is: PodNetwork,
): readonly Effect[] {
  const directed = (['ingress', 'egress'] as const).flatMap((direction) => {
    const [earlier, later] = [was, is].map(({ policies, clusterPolicies }) => [
      ...policies[direction],
      ...clusterPolicies[direction].map(({ name }) => `ClusterNetworkPolicy ${name}`),
    ]);
    return later!
      .filter((name) => earlier!.includes(name) && !isSubnetDefault(name))
      .flatMap((name) => changesOf(before, after, name, direction));
  });
  const limits = is.limits.filter((name) => {
    const [old, next] = [before, after].map((world) => ({ ...world.get('QoSPolicy', name)?.spec, podSelector: {} }));
    return was.limits.includes(name) && !isDeepStrictEqual(old, next);
  });
  return [...directed, ...limits.map((name) => ({ effect: `get other limits from QoSPolicy ${name}`, loss: false }))];
}

/** A rule for every peer and port undoes all other policies of a pod, although they still select it. */
export function openingPolicies(
  before: World<Inputs>,
  after: World<Inputs>,
  was: PodNetwork,
  is: PodNetwork,
): readonly Effect[] {
  return (['ingress', 'egress'] as const).flatMap((direction) => {
    const opening = (world: World<Inputs>, { policies }: PodNetwork): string | undefined =>
      policies[direction].find((policy) => allowsAll(world, policy, direction));
    const wasLimited = was.policies[direction].length > 0 && opening(before, was) === undefined;
    const policy = wasLimited ? opening(after, is) : undefined;
    const verb = direction === 'ingress' ? 'accept' : 'open';
    return policy === undefined ? [] : expose(`${verb} every connection: ${policy} has a rule for all peers and ports`);
  });
}

function allowsAll(world: World<Inputs>, policy: string, direction: Direction): boolean {
  const [kind, key = ''] = policy.split(' ');
  if (kind === 'Subnet') return false;
  const rules = (kind === 'SecurityGroup' ? world.get(kind, key)?.spec : world.get('NetworkPolicy', key))?.[direction];
  return rules?.some(({ peers = [], ports = [] }) => peers.length === 0 && ports.length === 0) === true;
}

/** @param policy its kind and key */
function changesOf(
  before: World<Inputs>,
  after: World<Inputs>,
  policy: string,
  direction: Direction,
): readonly Effect[] {
  const [kind, key = ''] = policy.split(' ');
  const [verb, side] = direction === 'ingress' ? ['accept', 'from'] : ['open', 'to'];
  if (kind !== 'NetworkPolicy') {
    const [old, next] = [before, after].map((world) => {
      if (kind === 'SecurityGroup')
        return world.get(kind, key)?.spec[direction]?.map((rule) => ({ ...rule, ports: portsOfRule(rule) }));
      const facts = world.get('ClusterNetworkPolicy', key);
      return [facts?.tier, facts?.priority, facts?.[direction]];
    });
    return isDeepStrictEqual(old, next)
      ? []
      : [{ effect: `${verb} connections by other rules of ${policy}`, loss: true }];
  }
  const [old = [], next = []] = [before, after].map((world) => world.get(kind, key)?.[direction]);
  if (isDeepStrictEqual(old, next)) return [];
  const texts = (rules: readonly PolicyRule[], others: readonly PolicyRule[]) =>
    rules
      .flatMap((rule) => beyond(rule, others))
      .map((rule) => `${verb} connections ${side} ${ruleText(rule)} by ${policy}`);
  return [
    ...texts(old, next).map((text) => ({ effect: `no longer ${text}`, loss: true })),
    ...texts(next, old).map((effect) => ({ effect, loss: false })),
  ];
}

/** The parts of a rule that other rules do not have, as far as their words tell. */
function beyond({ peers, ports }: PolicyRule, others: readonly PolicyRule[]): readonly PolicyRule[] {
  const has = <T>(list: readonly T[], entry: T | undefined): boolean =>
    list.length === 0 || list.some((each) => isDeepStrictEqual(each, entry));
  const orAll = <T>(list: readonly T[]): readonly (T | undefined)[] => (list.length === 0 ? [undefined] : list);
  const parts = new Map<string, PolicyRule>();
  for (const peer of orAll(peers)) {
    const left = orAll(ports).filter((port) => !others.some((rule) => has(rule.peers, peer) && has(rule.ports, port)));
    const key = JSON.stringify(left);
    const all = [...(parts.get(key)?.peers ?? []), ...(peer ? [peer] : [])];
    if (left.length > 0) parts.set(key, { peers: all, ports: left.flatMap((port) => port ?? []) });
  }
  return [...parts.values()];
}

const ruleText = ({ peers, ports }: PolicyRule): string =>
  `${peers.map(peerText).join(' and ') || 'anywhere'} on ${ports.map(portText).join(', ') || 'every port'}`;

function peerText({ ipBlock, podSelector, namespaceSelector }: PolicyPeer): string {
  if (ipBlock) return [ipBlock.cidr, ...(ipBlock.except ?? [])].join(' except ');
  const where = namespaceSelector ? selected('namespaces', namespaceSelector) : 'their namespace';
  return `${selected('pods', podSelector ?? {})} of ${where}`;
}

function selected(what: string, { matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const terms = [
    ...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`),
    ...matchExpressions.map(
      ({ key, operator, values }) => `${key} ${operator}${values ? ` (${values.join(', ')})` : ''}`,
    ),
  ];
  return terms.length === 0 ? `all ${what}` : `${what} with ${terms.join(', ')}`;
}
