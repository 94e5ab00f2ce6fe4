/** Kube-OVN's SecurityGroups as it enforces them: the rules of all groups by priority, then a drop that comes before every NetworkPolicy. */
import { directions } from '../cluster-policies.ts';
import type { Field, Source } from '../field.ts';
import type { Peer, PodSet, Policy, Port, Rule, Tier } from '../rules.ts';
import { peekCidrs } from '../values.ts';

/** @param members the pods of each group */
export function groupTier(members: ReadonlyMap<Source, readonly PodSet[]>): Tier {
  const policies = [...members].map(
    ([from, subjects]): Policy => ({ from, name: from.name, namespace: undefined, subjects, isolates: directions }),
  );
  const podsOf = (group: string): readonly Peer[] =>
    (policies.find(({ name }) => name === group)?.subjects ?? []).map((set) => ({ type: 'pods', set }));
  const peersOf = (rule: Field): readonly Peer[] =>
    rule.at('remoteType').peek === 'securityGroup'
      ? podsOf(rule.at('remoteSecurityGroup').peek)
      : peekCidrs(rule.at('remoteAddress')).map((cidr) => ({ type: 'networks', cidr, except: [] }));
  const rules = policies.flatMap((policy) =>
    directions.flatMap((direction): readonly Rule[] => {
      const common = { policy, direction, subjects: policy.subjects };
      const same = policy.from.spec.at('allowSameGroupTraffic');
      const listed = policy.from.spec
        .at(`${direction}Rules`)
        .items()
        .filter((field) => field.at('protocol').peek !== 'icmp' && field.at('policy').peek !== 'pass')
        .map((field) => ({
          ...common,
          field,
          allows: field.at('policy').peek === 'allow',
          peers: peersOf(field),
          ports: portsOf(field),
        }));
      return same.isSet
        ? [...listed, { ...common, field: same, allows: true, peers: podsOf(policy.name), ports: [] }]
        : listed;
    }),
  );
  const priorityOf = ({ field }: Rule): number => Number(field.at('priority').value ?? Number.MAX_SAFE_INTEGER);
  return { policies, rules: rules.sort((a, b) => priorityOf(a) - priorityOf(b)) };
}

function portsOf(rule: Field): readonly Port[] {
  const protocol = rule.at('protocol').peek.toUpperCase();
  if (protocol !== 'TCP' && protocol !== 'UDP') return [];
  const [port, last] = [Number(rule.at('portRangeMin').value) || 1, Number(rule.at('portRangeMax').value)];
  return [{ protocol, port, endPort: last > port ? last : undefined }];
}
