/**
 * Kube-OVN's SecurityGroups, which pods name in an annotation. Ours select pods by labels, in one namespace: each namespace with such pods gets a
 * group of the same name.
 */
import { isIPv6Text } from '../../net/text.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import { type Direction, directions, leaveRule } from '../cluster-policies.ts';
import type { Field, Fields, Source } from '../field.ts';
import type { Migration } from '../migration.ts';
import { inNamespace, type PodSet } from '../rules.ts';
import { anyOverlap, cidrsOf, partsOf, peekCidrs, requirementsOf, withoutDots, written } from '../values.ts';
import type { Workload, Workloads } from '../workloads.ts';
import { cidrsOfSubnet, prefix } from './networks.ts';

const annotation = `${prefix}security_groups`;
/** What a SecurityGroup can have: rules in one direction, and peers of a rule. */
const mostRules = 32;
const mostPeers = 16;

const groupNamed = (name: string): string => withoutDots(name).slice(0, 63);
const groupsOf = ({ annotations }: Workload): readonly string[] => annotations.at(annotation).peekAll;

/** Writes a SecurityGroup for each group and namespace whose pods name it. @returns the pods that each group now selects */
export function migrateSecurityGroups(
  migration: Migration,
  workloads: Workloads,
): ReadonlyMap<Source, readonly PodSet[]> {
  const selected = new Map<Source, PodSet[]>();
  const members = new Map<string, Workload[]>();
  for (const workload of workloads.all) {
    const field = workload.annotations.at(annotation);
    for (const name of field.texts()) {
      if (migration.named('SecurityGroup', name)) getOrCreate(members, name, () => []).push(workload);
      else field.leave(`These files do not have SecurityGroup ${name}.`, 'both');
    }
  }
  const namespacesOf = (group: string): readonly string[] => [
    ...new Set(members.get(group)?.map(({ namespace }) => namespace)),
  ];
  const withPolicies = new Set(
    migration.of('NetworkPolicy', /^networking\.k8s\.io$/).map(({ namespace }) => namespace),
  );
  for (const group of migration.of('SecurityGroup')) {
    const { name, spec } = group;
    const own = members.get(name) ?? [];
    if (own.length === 0) {
      group.leave(`These files have no pods or workloads with it in their annotation ${annotation}.`, true);
      continue;
    }
    // The rules of all groups of a pod are in one order.
    const beside = [...new Set(own.flatMap(groupsOf))].flatMap(
      (other) => migration.named('SecurityGroup', other) ?? [],
    );
    const [ingress, egress] = directions.map((direction) => rulesOf(migration, group, direction, beside, namespacesOf));
    spec.explain({ tier: 'A pod accepts what any of its SecurityGroups allows.' }, true);
    for (const namespace of namespacesOf(name)) {
      const podSelector = workloads.selectorFor(own.filter((each) => each.namespace === namespace));
      if (!podSelector) {
        group.leave(
          `No label tells its pods in namespace ${namespace} from others: give them one, and write a SecurityGroup that selects it.`,
          'both',
        );
        continue;
      }
      getOrCreate(selected, group, () => []).push({ ...inNamespace(namespace), pods: requirementsOf(podSelector) });
      const actual = migration.add(
        'SecurityGroup',
        groupNamed(name),
        { podSelector, ingress, egress },
        { namespace, from: group },
      );
      if (actual !== groupNamed(name))
        group.note(`It is called ${actual} in namespace ${namespace}. Correct the rules that name it.`, 'both');
      if (withPolicies.has(namespace))
        group.note(
          `Its pods in namespace ${namespace} now also accept what a NetworkPolicy allows: groups and policies add up.`,
          true,
        );
    }
  }
  return selected;
}

/** The rules of one direction, joined by their ports. Kube-OVN drops what no rule allows, and so does Subnetes. */
function rulesOf(
  migration: Migration,
  group: Source,
  direction: Direction,
  beside: readonly Source[],
  namespacesOf: (group: string) => readonly string[],
): readonly Fields[] {
  const list = ({ spec }: Source): Field => spec.at(`${direction}Rules`);
  const members = (name: string): readonly Fields[] =>
    namespacesOf(name).map((namespace) => ({ group: groupNamed(name), namespace }));
  const byPorts = new Map<string, Map<string, Fields>>();
  const allow = (ports: string, peers: readonly Fields[]): void => {
    for (const peer of peers) getOrCreate(byPorts, ports, () => new Map()).set(JSON.stringify(peer), peer);
  };
  if (group.spec.at('allowSameGroupTraffic').flag()) allow('all', members(group.name));
  const allowing = beside.flatMap((each) => list(each).items()).filter((each) => each.at('policy').value === 'allow');
  const amongThemselves = beside.some(({ spec }) => spec.at('allowSameGroupTraffic').value === true);
  const hasIPv6 = migration.of('Subnet').some((subnet) => cidrsOfSubnet(subnet).some((cidr) => isIPv6Text(cidr)));
  for (const rule of list(group).items()) {
    if (rule.at('policy').oneOf('allow') === undefined) {
      const isDropped = ['drop', 'deny'].includes(rule.at('policy').peek) && !amongThemselves;
      if (isDropped && !allowing.some((other) => isBefore(rule, other) && mayMeet(rule, other)))
        rule.unneeded('What no rule allows is dropped.');
      else rule.leave('Rules of a SecurityGroup only allow. Write a ClusterNetworkPolicy that denies this.', true);
      continue;
    }
    const isGroup = rule.at('remoteType').oneOf('securityGroup', 'address') === 'securityGroup';
    const remote = isGroup ? rule.at('remoteSecurityGroup').text() : '';
    const peers = isGroup ? members(remote) : cidrsOf(rule.at('remoteAddress')).map((cidr) => ({ cidr }));
    rule.without('remoteType names the other one.', isGroup ? 'remoteAddress' : 'remoteSecurityGroup');
    rule.without('Rules that allow have no order.', 'priority');
    if (isGroup && hasIPv6 && rule.at('ipVersion').isSet)
      rule.at('ipVersion').leave('A rule about a group applies to both families.', true);
    else rule.without('The addresses show it.', 'ipVersion');
    for (const key of ['sourcePortRangeMin', 'sourcePortRangeMax']) rule.at(key).oneOf(0);
    const ports = portsOf(rule);
    if (ports === undefined || rule.rest.length > 0) leaveRule(rule, 'less', 'It has no ports.');
    else if (peers.length === 0)
      rule.leave(isGroup ? `These files have no pods of SecurityGroup ${remote}.` : 'It has no address.', 'less');
    else allow(ports, peers);
  }
  const found = [...byPorts].flatMap(([ports, all]) =>
    partsOf([...all.values()], mostPeers).map((peers, part) =>
      written({
        name: `${ports}${part === 0 ? '' : `-part-${part + 1}`}`,
        peers,
        ports: ports === 'all' ? undefined : [portNamed(ports)],
      }),
    ),
  );
  if (found.length > mostRules)
    list(group).leave(
      `A SecurityGroup has at most ${mostRules} rules in one direction. Write the others into a second one: groups add up.`,
      'less',
    );
  return found.slice(0, mostRules);
}

/** The smaller number wins. What comes after all that is allowed is dropped anyway. */
const isBefore = (rule: Field, other: Field): boolean =>
  !(Number(rule.at('priority').value) > Number(other.at('priority').value));

/** Whether two rules may be about one packet. */
function mayMeet(rule: Field, other: Field): boolean {
  const [left, right] = [rule, other].map((each) =>
    each.at('remoteType').value === 'securityGroup' ? [] : peekCidrs(each.at('remoteAddress')),
  );
  return left!.length === 0 || right!.length === 0 || anyOverlap(left!, right!);
}

/** The ports of a rule, as the name of ours: `all`, `icmp`, `tcp-443` or `tcp-8000-8100`. */
function portsOf(rule: Field): string | undefined {
  const name = rule.at('protocol').oneOf('all', 'icmp', 'tcp', 'udp') ?? 'all';
  if (name === 'all' || name === 'icmp') {
    rule.without('This protocol has no ports.', 'portRangeMin', 'portRangeMax');
    return name;
  }
  const first = Math.max(rule.at('portRangeMin').number() ?? 0, 1);
  const last = rule.at('portRangeMax').number() ?? 0;
  if (last < first) return undefined;
  return first === 1 && last === 65_535 ? name : last > first ? `${name}-${first}-${last}` : `${name}-${first}`;
}

function portNamed(name: string): Fields {
  const [protocol = '', port, endPort] = name.split('-');
  return {
    protocol: protocol.toUpperCase(),
    ...(port === undefined ? {} : { port: Number(port) }),
    ...(endPort === undefined ? {} : { endPort: Number(endPort) }),
  };
}
