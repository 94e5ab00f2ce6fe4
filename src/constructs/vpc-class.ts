// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector, PortRange, ServiceName } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';
import type { Subnet } from './subnet.ts';
import type { Vpc } from './vpc.ts';

/**
 * The desired state, written by the network admin.
 */
export interface VpcClassSpecProps {
  /**
   * The ranges from which Subnets are allocated automatically. Each Subnet gets one range of each address family in this list.
   */
  readonly ranges: readonly VpcClassRangeProps[];
  /**
   * The ranges within which teams may choose their own ranges. Several teams may choose the same range. If omitted, teams cannot choose ranges.
   */
  readonly ownRanges?: readonly string[];
  /**
   * The quotas for each namespace. Lowering a quota does not remove what a namespace already has.
   */
  readonly limits: VpcClassLimitsProps;
  /**
   * Fields that are copied into each Vpc.
   */
  readonly vpc?: VpcClassVpcProps;
  /**
   * Fields that are copied into each Subnet.
   */
  readonly subnet?: VpcClassSubnetProps;
  /**
   * Fields that are copied into the Gateway of each claim. If omitted, claims have no Gateway.
   */
  readonly gateway?: VpcClassGatewayProps;
  /**
   * A Vpc that holds the Subnets of all claims, which are then isolated from each other inside it. If omitted, each claim gets its own Vpc.
   */
  readonly sharedVpc?: Vpc | string;
  /**
   * Who else may open connections into the Subnets in a shared Vpc.
   */
  readonly allowFrom?: readonly SubnetPeerProps[];
  /**
   * With Additional, the claims' Subnets serve only NetworkAttachments, and each pod's eth0 keeps its usual Subnet. The default is All.
   */
  readonly interfaces?: 'All' | 'Additional';
  /**
   * What claims may send and receive through the nodes; absent means nothing, and removing a grant takes effect at once.
   */
  readonly grants?: VpcClassGrantsProps;
}

/**
 * A supply of automatic ranges.
 */
export interface VpcClassRangeProps {
  /**
   * The network that is divided.
   */
  readonly cidr: string;
  /**
   * The size of an automatic range.
   */
  readonly prefixLength: number;
}

/**
 * The quotas for each namespace. Lowering a quota does not remove what a namespace already has.
 */
export interface VpcClassLimitsProps {
  /**
   * VpcClaims.
   */
  readonly claims: number;
  /**
   * Subnets of all its claims.
   */
  readonly subnets: number;
  /**
   * The sum of the sizes of their IPv4 ranges.
   */
  readonly ipv4Addresses: number;
  /**
   * The maximum number of entries in peers, over all VpcClaims of the namespace. If omitted, no peering is allowed.
   */
  readonly peerings?: number;
}

/**
 * Fields that are copied into each Vpc.
 */
export interface VpcClassVpcProps {
  /**
   * The Services of the cluster that pods reach, such as DNS. The default is those of the NetworkConfig.
   */
  readonly clusterServices?: readonly ServiceName[];
  /**
   * Private ranges that pods of a Vpc without nodeAttachment may reach with a node's address; absent means public addresses only, and no entry opens nodes, Services, other Vpcs or metadata services.
   */
  readonly allowedPrivateCidrs?: readonly string[];
  /**
   * How many outgoing connections, and how many connections to exposed and shared Services, one node forwards for the Vpc at a time; absent means 16384 each, or no limit in a Vpc with nodeAttachment.
   */
  readonly connectionsPerNode?: number;
}

/**
 * Fields that are copied into each Subnet.
 */
export interface VpcClassSubnetProps {
  /**
   * The highest rate of each pod, with or without a QoSPolicy, and whether QoSPolicies may mark packets. Default: {"marking":"Allowed"}.
   */
  readonly qos?: SubnetQoSProps;
  /**
   * Answers DHCPv4 and DHCPv6 requests of virtual machines and of pods that ask. Default: {"mode":"Disabled","leaseSeconds":3600}.
   */
  readonly dhcp?: SubnetDhcpProps;
  /**
   * Which workloads keep their addresses while no pod runs. A pod of a StatefulSet keeps them until the StatefulSet is deleted or scaled below that pod. A stopped virtual machine keeps them until it is deleted. Default: "Never".
   */
  readonly retain?: 'Never' | 'StatefulSets' | 'VirtualMachines' | 'StatefulSetsAndVirtualMachines';
  /**
   * The MTU of the pods' interfaces. The default is the MTU between the nodes, minus the tunnel's overhead.
   */
  readonly mtu?: number;
  /**
   * Quotas of this Subnet.
   */
  readonly limits?: SubnetLimitsProps;
}

/**
 * The highest rate of each pod, with or without a QoSPolicy, and whether QoSPolicies may mark packets.
 */
export interface SubnetQoSProps {
  /**
   * The highest rate at which a pod receives.
   */
  readonly ingress?: SubnetRateLimitProps;
  /**
   * The highest rate at which a pod sends.
   */
  readonly egress?: SubnetRateLimitProps;
  /**
   * Whether QoSPolicies may set the DSCP field of packets of pods here. Default: "Allowed".
   */
  readonly marking?: 'Allowed' | 'Denied';
}

/**
 * The highest rate at which a pod receives.
 */
export interface SubnetRateLimitProps {
  /**
   * The rate in bits per second, for example 20M.
   */
  readonly rate: string;
  /**
   * The burst size in bits. The default is half a second at the full rate.
   */
  readonly burst?: string;
}

/**
 * Answers DHCPv4 and DHCPv6 requests of virtual machines and of pods that ask.
 */
export interface SubnetDhcpProps {
  /**
   * Whether requests are answered. Default: "Disabled".
   */
  readonly mode?: 'Enabled' | 'Disabled';
  /**
   * The lease time in seconds. Default: 3600.
   */
  readonly leaseSeconds?: number;
  /**
   * The DNS servers in the answer, the preferred first.
   */
  readonly dnsServers?: readonly string[];
  /**
   * The DNS search domains that DHCP announces, in order of preference. DHCPv6 announces only one domain.
   */
  readonly searchDomains?: readonly string[];
  /**
   * The NTP servers in the answer, the preferred first; IPv4 only, because OVN has no DHCPv6 option for them.
   */
  readonly ntpServers?: readonly string[];
}

/**
 * Quotas of this Subnet.
 */
export interface SubnetLimitsProps {
  /**
   * How many IPs one namespace may have here. The default is no limit.
   */
  readonly addressesPerNamespace?: number;
}

/**
 * Fields that are copied into the Gateway of each claim. If omitted, claims have no Gateway.
 */
export interface VpcClassGatewayProps {
  /**
   * The outside of each Gateway.
   */
  readonly external: VpcClassExternalProps;
  /**
   * Which nodes may carry the traffic; they must also be Ready, allow gateways and be connected to the physical network. Default: {"replicas":2}.
   */
  readonly placement?: GatewayPlacementProps;
  /**
   * Rates for the traffic with the outside. The default is no limit.
   */
  readonly qos?: OutsideQoSProps;
}

/**
 * The outside of each Gateway.
 */
export interface VpcClassExternalProps {
  /**
   * The External Subnet for new Gateways. Changing it does not move existing Gateways.
   */
  readonly subnet?: Subnet | string;
  /**
   * Instead of subnet: traffic leaves with the address of the Gateway's active node, so no physical network is needed.
   */
  readonly nodeAddress?: boolean;
}

/**
 * Which nodes may carry the traffic; they must also be Ready, allow gateways and be connected to the physical network.
 */
export interface GatewayPlacementProps {
  /**
   * Selects nodes by their labels. The default is all.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The number of nodes that can carry the traffic, the active one included. Default: 2.
   */
  readonly replicas?: number;
  /**
   * The preferred nodes, the most preferred first.
   */
  readonly preferredNodes?: readonly string[];
  /**
   * Always: the Gateway moves to a more preferred node as soon as that qualifies; Never: it stays on its node until that fails, is cordoned or no longer qualifies. The default is Always.
   */
  readonly failback?: 'Always' | 'Never';
}

/**
 * Rates for the traffic with the outside. The default is no limit.
 */
export interface OutsideQoSProps {
  /**
   * The limit for what comes from outside.
   */
  readonly ingress?: OutsideRateLimitProps;
  /**
   * The limit for what leaves.
   */
  readonly egress?: OutsideRateLimitProps;
}

/**
 * The limit for what comes from outside.
 */
export interface OutsideRateLimitProps {
  /**
   * Bits per second.
   */
  readonly rate: string;
  /**
   * Bits that may pass at once. The default is half a second of the rate.
   */
  readonly burst?: string;
}

/**
 * A Subnet or a range.
 */
export interface SubnetPeerProps {
  /**
   * All addresses of this Subnet of the same Vpc.
   */
  readonly subnet?: Subnet | string;
  /**
   * All addresses of this range.
   */
  readonly cidr?: string;
  /**
   * The ports of the pods to which this source may connect; absent means every protocol and port.
   */
  readonly ports?: readonly PortRange[];
}

/**
 * What claims may send and receive through the nodes; absent means nothing, and removing a grant takes effect at once.
 */
export interface VpcClassGrantsProps {
  /**
   * Lets the Subnets of a claim use egress: Nodes.
   */
  readonly nodeEgress?: boolean;
  /**
   * Lets a claim expose Services of its namespace at their NodePorts.
   */
  readonly exposedServices?: boolean;
  /**
   * Lets a claim share Services of its namespace with these clients.
   */
  readonly sharedServices?: VpcClassSharedServicesProps;
}

/**
 * Lets a claim share Services of its namespace with these clients.
 */
export interface VpcClassSharedServicesProps {
  /**
   * The namespaces whose pods in the default Vpc may connect.
   */
  readonly namespaceSelector: LabelSelector;
}

/** What a {@link VpcClass} is made of. */
export interface VpcClassProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: VpcClassSpecProps;
}

/** The ranges, limits and settings of the networks that teams create with VpcClaims, in namespaces whose label subnetes.io/vpc-class names this class. */
export class VpcClass extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'VpcClass';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: VpcClassProps) {
    super(scope, id, { apiVersion, kind: 'VpcClass' }, props);
  }
}
