/** EgressFirewalls. One says nothing about traffic between pods, and its first match wins. What it allows, NetworkPolicies may still deny. */

import { canonicalName } from '../../model/policies/domain-names.ts';
import { type ClusterPolicy, type ClusterRule, leaveRule } from '../cluster-policies.ts';
import type { Field, Source } from '../field.ts';
import { inNamespace, type Peer, type Policy, type Rule, type Tier } from '../rules.ts';
import { cidrsOf, namespacesNamed } from '../values.ts';

/** A firewall with the rules that could be read. */
export interface Firewall {
  readonly policy: Policy;
  readonly rules: readonly Rule[];
}

export function readFirewall(from: Source): Firewall {
  const { name, namespace, spec } = from;
  const policy = { from, name, namespace, subjects: [inNamespace(namespace)], isolates: [] };
  return {
    policy,
    rules: spec
      .at('egress')
      .items()
      .flatMap((field) => readRule(policy, field)),
  };
}

function readRule(policy: Policy, field: Field): readonly Rule[] {
  const type = field.at('type').oneOf('Allow', 'Deny');
  const ports = field
    .at('ports')
    .items()
    .map((each) => ({
      protocol: each.at('protocol').oneOf('TCP', 'UDP', 'SCTP') ?? '',
      port: each.at('port').number() || undefined,
    }));
  const peers = readPeers(field.at('to'));
  const passes = type === 'Allow';
  if (type && peers.length > 0 && ports.every(({ protocol }) => protocol !== '') && field.rest.length === 0)
    return [{ policy, field, direction: 'egress', allows: false, passes, subjects: policy.subjects, peers, ports }];
  leaveRule(field, !passes || 'less', 'It needs a type, a destination, and a protocol for each port.');
  return [];
}

function readPeers(to: Field): readonly Peer[] {
  const name = canonicalName(to.at('dnsName').text());
  if (name !== '') return [{ type: 'name', name }];
  const selector = to.at('nodeSelector').selector();
  if (selector) return [{ type: 'nodes', selector }];
  return cidrsOf(to.at('cidrSelector')).map((cidr) => ({ type: 'networks', cidr, except: [], isOutside: true }));
}

/** The firewalls as the plugin enforces them. */
export const firewallTier = (firewalls: readonly Firewall[]): Tier => ({
  policies: firewalls.map(({ policy }) => policy),
  rules: firewalls.flatMap(({ rules }) => rules),
});

/** The policy that replaces a firewall. */
export function firewallPolicy({ policy: { from }, rules }: Firewall): ClusterPolicy {
  const toPods = { name: 'pods', action: 'Pass', peers: [{ namespaces: {} }], ports: [] };
  const egress = rules.flatMap(clusterRule);
  if (egress.some(({ action }) => action === 'Accept'))
    from.note(
      'Pods now reach its domain names even where a NetworkPolicy forbids it: a rule for names can only accept. If that is too much, select fewer pods in spec.subject of the ClusterNetworkPolicy.',
      true,
    );
  const subject = { namespaces: namespacesNamed([from.namespace]) };
  return { name: `egress-${from.namespace}`, from, subject, egress: [toPods, ...egress] };
}

/** Nothing, if no rule of a ClusterNetworkPolicy says the same. */
function clusterRule({ field, passes, peers, ports }: Rule): readonly ClusterRule[] {
  const name = `rule-${Number(field.path.at(-1)) + 1}`;
  const [peer] = peers;
  if (peer?.type !== 'name') {
    const networks = peers.flatMap((each) => (each.type === 'networks' ? each.cidr : []));
    const to = peer?.type === 'nodes' ? { nodes: peer.selector } : { networks };
    return [{ name, action: passes ? 'Pass' : 'Deny', peers: [to], ports }];
  }
  if (!passes)
    field.leave(
      `Names can only be allowed. To deny ${peer.name}, allow the names that pods need, and deny the rest.`,
      true,
    );
  else if (!peer.name.includes('.')) field.leave(`A name needs a dot. Write the whole name of ${peer.name}.`, 'less');
  else {
    if (peer.name.startsWith('*.'))
      field.note(`${peer.name} now also allows names of more levels: a.b${peer.name.slice(1)}.`, true);
    return [{ name, action: 'Accept', peers: [{ domainNames: [peer.name] }], ports }];
  }
  return [];
}
