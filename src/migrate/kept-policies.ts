/** The standard NetworkPolicies of the files. They stay as they are, but the conversion of other policies depends on them. */
import { complete } from '../manifests/complete.ts';
import type { PolicyPeer } from '../model/kubernetes/kubernetes.ts';
import { networkPolicyFacts } from '../model/kubernetes/network-policy-facts.ts';
import { formatCidr } from '../net/cidr.ts';
import { parseLooseCidr } from '../net/loose.ts';
import { directions } from './cluster-policies.ts';
import type { Migration } from './migration.ts';
import { inNamespace, networkPeers, type Peer, type Policy, type Rule } from './rules.ts';
import { requirementsOf } from './values.ts';

/** Each NetworkPolicy in the form that the policies of other plugins have. */
export function keptPolicies(
  migration: Migration,
): readonly { readonly policy: Policy; readonly rules: readonly Rule[] }[] {
  return migration.of('NetworkPolicy', /^networking\.k8s\.io$/).map((from) => {
    const { name, namespace } = from;
    const facts = networkPolicyFacts(complete(from.account.object) as never);
    const subjects = [{ ...inNamespace(namespace), pods: requirementsOf(facts.podSelector) }];
    const policy = { from, name, namespace, subjects, isolates: directions.filter((direction) => facts[direction]) };
    const rules = directions.flatMap((direction) =>
      (facts[direction] ?? []).map(
        ({ peers, ports }, index): Rule => ({
          policy,
          field: from.spec.at(direction).items()[index] ?? from.spec,
          direction,
          allows: true,
          subjects,
          peers: peers.length === 0 ? [{ type: 'anybody' }] : peers.flatMap((peer) => peersOf(namespace, peer)),
          ports,
        }),
      ),
    );
    return { policy, rules };
  });
}

const canonical = (texts: readonly string[] = []): readonly string[] =>
  texts.flatMap((text) => parseLooseCidr(text) ?? []).map(formatCidr);

function peersOf(namespace: string, { ipBlock, namespaceSelector, podSelector = {} }: PolicyPeer): readonly Peer[] {
  if (ipBlock) return canonical([ipBlock.cidr]).flatMap((cidr) => networkPeers(cidr, canonical(ipBlock.except)));
  const namespaces = namespaceSelector ? requirementsOf(namespaceSelector) : inNamespace(namespace).namespaces;
  return [{ type: 'pods', set: { namespaces, pods: requirementsOf(podSelector) } }];
}
