/** OVN-Kubernetes' objects and annotations as objects of Subnetes. */

import { hasRequirements, selects } from '../../model/kubernetes/selector.ts';
import { canonicalName } from '../../model/policies/domain-names.ts';
import { migrateAttachments } from '../additional-networks.ts';
import { migrateAdminPolicies } from '../admin-network-policies.ts';
import { newJoinCidrs } from '../cluster-peers.ts';
import { type ClusterPolicy, type ClusterRule, leaveRule } from '../cluster-policies.ts';
import type { Field, Fields, Source } from '../field.ts';
import type { Migration, Plugin } from '../migration.ts';
import { inNamespace, kubernetesTier, type Peer, type Policy, type Port, type Rule, type Tier } from '../rules.ts';
import { cidrsOf, everywhere, nameLabel, namespacesNamed, noBgp, numbered, peekCidrs, writeEvpn } from '../values.ts';
import { migrateLimits, Workloads } from '../workloads.ts';
import { migrateNetworks } from './networks.ts';

const externalRoute = 'Create a Gateway with these external.nextHops, and an Egress that selects the pods.';

export const ovnKubernetes: Plugin = {
  groups: /^k8s\.ovn\.org$/,
  keys: /^k8s\.ovn\.org\//,
  configMaps: { 'ovn-config': 'Give subnetes install its net_cidr as --pod-cidrs, without the second length.' },
  kinds: {
    AdminPolicyBasedExternalRoute: externalRoute,
    EgressIP: 'Create a Gateway with these addresses on an External Subnet, and an Egress that selects the pods.',
    EgressService: 'Create a Gateway, and an Egress with its address in spec.snatAddresses.',
    NetworkQoS: 'Write a QoSPolicy: its first matching rule applies.',
    RouteAdvertisements: noBgp,
    Uplink: 'Write a ProviderNetwork.',
    VTEP: writeEvpn,
  },
  carriers: /^(AdminPolicyBasedExternalRoute|EgressIP|EgressService|RouteAdvertisements|Uplink|VTEP)$/,
  records: /^UplinkState$/,
  isWritten: (key, { kind }) =>
    kind === 'Node'
      ? !/\/(egress-assignable|dpu|dpu-host)$/.test(key)
      : /\/(pod-networks|primary-user-defined-network|user-defined-network|network-id|network-name|tunnel-keys|egressip-mark|external-gw-pod-ips)$/.test(
          key,
        ),
  advice: {
    'acl-logging': 'Create a FlowExport with content: PolicyDecisions.',
    'egress-assignable': 'Select the node in spec.placement.nodeSelector of a Gateway.',
    'multicast-enabled': 'Multicast reaches the pods of a Subnet. For a whole Vpc, write multicast: Joined.',
    'open-default-ports': 'Only pods of its Vpc reach a pod. Use a Service, or a VpcPeering.',
    'routing-external-gws': externalRoute,
  },
  convert(migration) {
    const workloads = new Workloads(migration);
    migrateAttachments(migration, workloads, migrateNetworks(migration));
    migrateAdminPolicies(migration, { admin: migration.of('EgressFirewall').map(firewallOf) });
    for (const qos of migration.of('EgressQoS')) migrateQos(migration, qos);
    migrateLimits(migration, workloads);
    listHostNetwork(migration);
    migration.former = { tiers: [firewallTier(migration.of('EgressFirewall')), kubernetesTier] };
  },
};

/** The labels of the namespace whose pods the nodes count as, upstream and in OpenShift. There, routers with hostNetwork add those of ingress. */
const hostNamespaces: readonly Readonly<Record<string, string>>[] = [
  { [nameLabel]: 'ovn-host-network' },
  {
    [nameLabel]: 'openshift-host-network',
    'policy-group.network.openshift.io/host-network': '',
    'policy-group.network.openshift.io/ingress': '',
    'network.openshift.io/policy-group': 'ingress',
  },
];

function listHostNetwork(migration: Migration): void {
  const peers = migration
    .of('NetworkPolicy', /^networking\.k8s\.io$/)
    .flatMap(({ spec }) => spec.at('ingress').items())
    .flatMap((rule) => rule.at('from').items());
  for (const peer of peers.filter((each) => !hasRequirements(each.at('podSelector').peekSelector)))
    if (hostNamespaces.some((labels) => selects(peer.at('namespaceSelector').peekSelector, labels)))
      peer.note(
        `It no longer admits nodes and pods with hostNetwork, such as routers. For these, add an ipBlock with the join network, ${newJoinCidrs(migration).join(' and ')}.`,
        'less',
      );
}

/** The firewalls as the plugin enforces them, apart from domain names. */
function firewallTier(firewalls: readonly Source[]): Tier {
  const policies = firewalls.map(
    (from): Policy => ({
      from,
      name: from.name,
      namespace: from.namespace,
      subjects: [inNamespace(from.namespace)],
      isolates: [],
    }),
  );
  const rules = policies.flatMap((policy) =>
    policy.from.spec
      .at('egress')
      .items()
      .map((field): Rule => {
        const selector = field.at('to', 'nodeSelector').peekSelector;
        const peers: readonly Peer[] = selector
          ? [{ type: 'nodes', selector }]
          : peekCidrs(field.at('to', 'cidrSelector')).map((cidr) => ({
              type: 'networks',
              cidr,
              except: [],
              isOutside: true,
            }));
        const passes = field.at('type').peek === 'Allow';
        return {
          policy,
          field,
          direction: 'egress',
          allows: false,
          passes,
          subjects: policy.subjects,
          peers,
          ports: portsOf(field),
        };
      }),
  );
  return { policies, rules };
}

/** An EgressFirewall says nothing about traffic between pods, and its first match wins. What it allows, NetworkPolicies may still deny. */
function firewallOf(from: Source): ClusterPolicy {
  const toPods = { name: 'pods', action: 'Pass', peers: [{ namespaces: {} }], ports: [] };
  const rules = from.spec.at('egress').items().flatMap(firewallRule);
  if (rules.some(({ action }) => action === 'Accept'))
    from.note(
      'Pods now reach its domain names even where a NetworkPolicy forbids it: a rule for names can only accept. If that is too much, select fewer pods in spec.subject of the ClusterNetworkPolicy.',
      true,
    );
  const subject = { namespaces: namespacesNamed([from.namespace]) };
  return { name: `egress-${from.namespace}`, from, subject, egress: [toPods, ...rules] };
}

const portsOf = (rule: Field): readonly Port[] =>
  rule
    .at('ports')
    .items()
    .map((each) => ({
      protocol: each.at('protocol').oneOf('TCP', 'UDP', 'SCTP') ?? '',
      port: each.at('port').number() || undefined,
    }));

/** Nothing, if no rule of a ClusterNetworkPolicy says the same. */
function firewallRule(rule: Field, index: number): readonly ClusterRule[] {
  const type = rule.at('type').oneOf('Allow', 'Deny');
  const ports = portsOf(rule);
  const to = rule.at('to');
  const domainName = canonicalName(to.at('dnsName').text());
  const nodes = domainName === '' ? to.at('nodeSelector').selector() : undefined;
  const networks = domainName === '' && !nodes ? cidrsOf(to.at('cidrSelector')) : [];
  const hasPeer = domainName !== '' || nodes !== undefined || networks.length > 0;
  const name = `rule-${index + 1}`;
  if (!type || !hasPeer || ports.some(({ protocol }) => protocol === '') || rule.rest.length > 0)
    leaveRule(rule, type !== 'Allow' || 'less', 'It needs a type, a destination, and a protocol for each port.');
  else if (domainName === '')
    return [{ name, action: type === 'Deny' ? 'Deny' : 'Pass', peers: [nodes ? { nodes } : { networks }], ports }];
  else if (type === 'Deny')
    rule.leave(
      `Names can only be allowed. To deny ${domainName}, allow the names that pods need, and deny the rest.`,
      true,
    );
  else if (!domainName.includes('.')) rule.leave(`A name needs a dot. Write the whole name of ${domainName}.`, 'less');
  else {
    if (domainName.startsWith('*.'))
      rule.note(`${domainName} now also allows names of more levels: a.b${domainName.slice(1)}.`, true);
    return [{ name, action: 'Accept', peers: [{ domainNames: [domainName] }], ports }];
  }
  return [];
}

/** The highest DSCP value that a QoSPolicy can set, the most rules that it has, and the most policies that apply to a pod. */
const most = { dscp: 47, rules: 32, policies: 8 } as const;

/** The first match wins, so each run of rules with the same pods becomes a QoSPolicy, with a later priority than the one before. */
function migrateQos(migration: Migration, from: Source): void {
  const runs: { readonly podSelector: Fields; readonly rules: Fields[] }[] = [];
  for (const [index, rule] of from.spec.at('egress').items().entries()) {
    const dscp = rule.at('dscp').number();
    const podSelector = { ...rule.at('podSelector').selector() };
    const cidrs = rule.at('dstCIDR').exists ? cidrsOf(rule.at('dstCIDR')) : everywhere;
    if (dscp === undefined || rule.rest.length > 0)
      rule.leave('A QoSPolicy has no such rule. Later rules now mark its packets.');
    else if (dscp > most.dscp)
      rule.leave(`DSCP values above ${most.dscp} are for the network itself. Later rules now mark its packets.`);
    else {
      const last = runs.at(-1);
      if (JSON.stringify(last?.podSelector) !== JSON.stringify(podSelector) || last!.rules.length === most.rules)
        runs.push({ podSelector, rules: [] });
      runs.at(-1)!.rules.push({ name: `rule-${index + 1}`, direction: 'Egress', cidrs, dscp });
    }
  }
  if (runs.length === 0) from.leave('It has no rule that a QoSPolicy can have.');
  if (runs.length > most.policies)
    from.note(`It becomes ${runs.length} QoSPolicies. Only the first ${most.policies} that select a pod apply to it.`);
  // Those for the annotations of the bandwidth plugin have 500.
  for (const [index, { podSelector, rules }] of runs.entries())
    migration.add(
      'QoSPolicy',
      numbered('egress-qos', index),
      { podSelector, priority: 501 + index, rules },
      { namespace: from.namespace, from },
    );
}
