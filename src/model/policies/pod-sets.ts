/**
 * Sets of pods that policies select, as subjects or as peers. Policies with equal selectors share one set, which is in
 * the store as long as one of them exists. A pod looks up its sets; a policy refers to sets and never lists pods.
 */
import { createHash } from 'node:crypto';
import type { LabelSelector, PlatformClient, SecurityGroupSpec } from '../../api/index.ts';
import type { PolicyPeer, Protocol } from '../kubernetes/kubernetes.ts';
import type { NetworkPolicyFacts } from '../kubernetes/network-policy-facts.ts';
import type { Meta } from '../meta.ts';
import type { ClusterPolicyPeer } from './cluster-network-policies.ts';

/** A port by the name that containers give it. */
export interface PortName {
  readonly protocol: Protocol;
  readonly name: string;
}

/** The pods that are meant by a policy; pods in the node's own network never are. */
export interface PodSetFacts {
  /** Of this namespace; absent: of those that `namespaceSelector` selects. */
  readonly namespace?: string;
  readonly namespaceSelector?: LabelSelector;
  /** Absent only in a SecurityGroup that selects IPs, and in the set of a Subnet. */
  readonly podSelector?: LabelSelector;
  /** If present: only pods with a port of this name. Its numbers are told apart. */
  readonly port?: PortName;
  /** The SecurityGroup whose members these are. It is told by its name, so that new selectors change no rule that refers to it. */
  readonly group?: string;
  /** The interfaces of the selected pods that count; absent: all, or eth0 in a SecurityGroup. */
  readonly interfaces?: readonly string[];
  /** Selects IPs by their own labels, in addition to the pods. */
  readonly ipSelector?: LabelSelector;
  /** The Subnet with `defaultIngress: Deny` whose interfaces these are. Such a set has no other field. */
  readonly subnet?: string;
}

/** Records that policies name a set which selects namespaces. */
export interface PodSetUseFacts {
  readonly set: string;
  /** The namespace of the policies; empty for ClusterNetworkPolicies and for `platformAccess`. */
  readonly namespace: string;
}

/** That a namespace has IPs in a Subnet. */
export interface ShareFacts {
  readonly namespace: string;
  readonly subnet: string;
}

/** That a namespace has pods that call a port so. */
export interface NamedPortFacts extends PortName {
  readonly namespace: string;
  readonly number: number;
}

/** The key of a set: a hash of its normalised selectors. */
export const podSetKey = (set: PodSetFacts): string =>
  createHash('sha256')
    .update(JSON.stringify(identityOf(set)))
    .digest('hex')
    .slice(0, 32);

function identityOf({ namespace, namespaceSelector, podSelector = {}, port, group, subnet }: PodSetFacts): unknown {
  if (subnet !== undefined) return ['Subnet', subnet];
  if (group !== undefined) return ['SecurityGroup', namespace, group];
  return [
    namespace ?? null,
    namespaceSelector ? canonical(namespaceSelector) : null,
    canonical(podSelector),
    port ? [port.protocol, port.name] : null,
  ];
}

function canonical({ matchLabels = {}, matchExpressions = [] }: LabelSelector): unknown {
  return [
    Object.entries(matchLabels).sort(),
    matchExpressions
      .map(({ key, operator, values = [] }) => JSON.stringify([key, operator, [...values].sort()]))
      .sort(),
  ];
}

/** All pods that there are. */
export const everyPod: PodSetFacts = { namespaceSelector: {}, podSelector: {} };

/** The pods that a NetworkPolicy applies to. */
export const subjectOf = ({ meta, podSelector }: NetworkPolicyFacts): PodSetFacts => ({
  namespace: meta.namespace,
  podSelector,
});

/** What a SecurityGroup is called where others refer to it. */
export const groupNamed = (namespace: string, group: string): PodSetFacts => ({ namespace, group });

/** The members of a SecurityGroup. */
export const membersOf = ({
  meta: { namespace, name },
  spec: { podSelector, interfaces, ipSelector },
}: {
  readonly meta: Meta;
  readonly spec: SecurityGroupSpec;
}): PodSetFacts => ({
  ...groupNamed(namespace, name),
  ...(interfaces ? { interfaces } : {}),
  ...(podSelector ? { podSelector } : {}),
  ...(ipSelector ? { ipSelector } : {}),
});

/** The pods that a peer means; `undefined` when it means addresses. Without a namespaceSelector they are of the policy's own namespace. */
export function peerSet(
  namespace: string,
  { podSelector, namespaceSelector, ipBlock }: PolicyPeer,
): PodSetFacts | undefined {
  if (ipBlock) return undefined;
  return namespaceSelector
    ? { namespaceSelector, podSelector: podSelector ?? {} }
    : { namespace, podSelector: podSelector ?? {} };
}

/** The pods that a peer of a ClusterNetworkPolicy means; `undefined` when it means addresses. */
export const clusterPeerSet = (peer: ClusterPolicyPeer): PodSetFacts | undefined =>
  'pods' in peer ? peer.pods : undefined;

/** The pods that an entry of `platformAccess.clients` selects. */
export const platformClientSet = ({ namespaceSelector, podSelector = {} }: PlatformClient): PodSetFacts => ({
  namespaceSelector,
  podSelector,
});
