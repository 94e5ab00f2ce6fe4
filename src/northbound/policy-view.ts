/** What a rule of a policy is about, before it becomes matches of ACLs. */
import type { Inputs } from '../model/facts.ts';
import type { PolicyPort } from '../model/kubernetes/kubernetes.ts';
import type { PodSetFacts } from '../model/policies/pod-sets.ts';
import type { World } from '../store/store.ts';
import type { Block } from '../topology/policies/node-blocks.ts';
import type { Northbound } from './rows.ts';

/** A policy as the pods of one Vpc see it. */
export interface PolicyView {
  readonly context: Northbound;
  readonly world: World<Inputs>;
  readonly vpc: string;
  /** The pods that it is about. */
  readonly subject: PodSetFacts;
  /** Whether rules also match what a pod sends to itself by its own Service. */
  readonly itself?: true;
  /** Whether the rule keeps traffic out of later tiers, instead of allowing it. */
  readonly denies?: boolean;
}

/** To the pods of the subject, or from them. */
export type Direction = 'ingress' | 'egress';

/** The other end of the traffic: a set of pods, or networks of any family. */
export type MatchPeer =
  | { readonly set: PodSetFacts }
  | (Block & { /** Present if the networks are all addresses of some nodes. */ readonly isOfNodes?: true });

/** The traffic that a rule is about: of any of the peers, on any of the ports; an empty list is all of them. */
export interface Traffic {
  readonly direction: Direction;
  readonly peers: readonly MatchPeer[];
  readonly ports: readonly TrafficPort[];
}

/** Ports of a protocol. `ICMP` is that of both families, as `icmp` is in matches. */
export type TrafficPort = Omit<PolicyPort, 'protocol'> & { readonly protocol: PolicyPort['protocol'] | 'ICMP' };

/** One part of a rule's traffic: those of one rule have different names. */
export interface TrafficMatch {
  readonly name: string;
  readonly match: string;
}
