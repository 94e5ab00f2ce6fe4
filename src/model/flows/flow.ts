/** One observed connection with its names: a line of `subnetes flows -o json`. Users keep such files, so fields are only ever added. */

/** One end of a connection. An object that the reader may not know is an end of kind `Address`. */
export interface FlowEnd {
  /** `Service` is the receiver only if no endpoint was chosen. */
  readonly kind: 'Pod' | 'Service' | 'Node' | 'Address';
  /** The address as policies see it: for a connection through a Service, that of the endpoint. */
  readonly address: string;
  /** Of a pod or a Service. */
  readonly namespace?: string;
  /** Of a pod, a Service or a node. */
  readonly name?: string;
  /** What made the pod, such as a Deployment; absent for a pod without a controller. */
  readonly workload?: { readonly kind: string; readonly name: string };
  /** All labels of the pod. */
  readonly labels?: Readonly<Record<string, string>>;
  /** The node of the pod. No policy keeps that node from it. */
  readonly node?: string;
  /** The Vpc of the pod, if the reader may know it. */
  readonly vpc?: string;
  /** The pod's interface, if Subnetes runs beside another network plugin. */
  readonly interface?: string;
  /** The name that pods resolved to the address, if a policy has that name. */
  readonly domainName?: string;
  /** The address is that of a pod or a Service which the reader may not know. */
  readonly hidden?: true;
}

/** An object that decided. One that the reader may not know has its kind only. */
export interface FlowDecider {
  /** NetworkPolicy, ClusterNetworkPolicy, SecurityGroup, Subnet or Service. */
  readonly kind: string;
  readonly namespace?: string;
  readonly name?: string;
  /** `egress`: it decided at the sender. `ingress`: at the receiver. */
  readonly direction: 'ingress' | 'egress';
}

/**
 * Why a connection was dropped. `NoRuleAllows`: policies or SecurityGroups isolate the pod. `DenyRule`: a rule of a ClusterNetworkPolicy.
 * `PrivateSubnet`: `spec.isolation`. `SourceRanges`: `loadBalancerSourceRanges`. `NoService`: no Service has that address and port.
 */
export type DropCause = 'NoRuleAllows' | 'DenyRule' | 'PrivateSubnet' | 'SourceRanges' | 'NoService';

/** The beginning of one connection. */
export interface Flow {
  /** When a node saw its first packet, as `2026-01-31T12:00:00.000Z`. */
  readonly time: string;
  readonly from: FlowEnd;
  readonly to: FlowEnd;
  /** ICMP stands for both families. */
  readonly protocol: 'TCP' | 'UDP' | 'SCTP' | 'ICMP' | 'Other';
  /** The receiver's port as policies see it; absent for ICMP and Other. */
  readonly port?: number;
  readonly sourcePort?: number;
  /** The Service that the sender called, with the Service's own address and port. One that the reader may not know has no name. */
  readonly service?: {
    readonly namespace?: string;
    readonly name?: string;
    readonly address: string;
    readonly port?: number;
  };
  readonly verdict: 'Allowed' | 'Dropped';
  /** What dropped it, or the policies that allowed it. Empty for an allowed connection that no policy is about. */
  readonly decidedBy: readonly FlowDecider[];
  readonly cause?: DropCause;
  /** The sender's policies allowed it, but the node of the receiving pod reported nothing. */
  readonly unconfirmed?: true;
  /** It was open already at `time`, as a socket of one of its pods shows. No policy was asked, and a client knows only the Service. */
  readonly wasOpen?: true;
  /** The end that has this socket. A pod can make its sockets look as it likes, so they prove nothing about the other end. */
  readonly socketOf?: 'from' | 'to';
}

/** Which flows a reader wants. A flow must meet all conditions. One and the same end must meet `namespace`, `pod`, `selector` and `vpc`. */
export interface FlowFilter {
  readonly namespace?: string;
  readonly pod?: string;
  /** Labels of a pod, as `kubectl -l` takes them. */
  readonly selector?: string;
  readonly vpc?: string;
  /** The receiver's port, or that of the Service. */
  readonly port?: number;
  readonly verdict?: Flow['verdict'];
}

/** What a stream of flows delivers. */
export type FlowEvent =
  /** Once. The stream has the connections from `since` on, except those that only the `silent` nodes see. */
  | { readonly type: 'watching'; readonly since: string; readonly silent: readonly string[] }
  | { readonly type: 'flow'; readonly flow: Flow }
  /** Connections that were open already. The same ones may come several times. */
  | { readonly type: 'open'; readonly flow: Flow }
  /** A controller, an agent or Open vSwitch has restarted. Nobody knows how many connections went unseen. */
  | { readonly type: 'interrupted' }
  /** Limits left out so many more first packets. They may be of any namespace. */
  | { readonly type: 'leftOut'; readonly count: number };

/** A reader of flows changes this annotation of its Inspection while it reads. */
export const renewalAnnotation = 'subnetes.io/renewed';

/** Milliseconds without such a change after which the controller deletes the Inspection. */
export const readerLifetimeMs = 60_000;
