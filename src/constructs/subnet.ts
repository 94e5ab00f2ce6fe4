// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector, PortRange } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import type { Gateway } from './gateway.ts';
import { NetworkResource } from './network-resource.ts';
import type { ProviderNetwork } from './provider-network.ts';
import type { Vpc } from './vpc.ts';

/**
 * The desired state, written by the network admin.
 */
export interface SubnetSpecProps {
  /**
   * Overlay: a network of a Vpc; External: a physical network for Gateways, floating addresses and Services, and with a vpc also for pods; Unmanaged: a switch for additional interfaces, without addresses, router or policies. Default: "Overlay".
   */
  readonly type?: 'Overlay' | 'External' | 'Unmanaged';
  /**
   * The Vpc that this Subnet belongs to. An External Subnet needs a Vpc only to serve pods, and an Unmanaged Subnet cannot have one.
   */
  readonly vpc?: Vpc | string;
  /**
   * Where the physical network of an External Subnet is; optional for type Unmanaged.
   */
  readonly physical?: SubnetPhysicalProps;
  /**
   * The ranges of the Subnet, at most one of each family, and none only for type Unmanaged; while pods run, each can be replaced by a wider one that contains it, and a range of the other family can be appended. Default: [].
   */
  readonly cidrs?: readonly string[];
  /**
   * The addresses of the Subnet's router, at most one of each family. The default is the first address of the range, and does not change when the range grows. In an External Subnet, write the physical router's address for each family.
   */
  readonly gateways?: readonly string[];
  /**
   * Addresses and ranges that are never assigned, not even on request, for example 10.1.0.5 or 10.1.0.5-10.1.0.9.
   */
  readonly excludes?: readonly string[];
  /**
   * Ranges of this Subnet for some of its pods; the other pods get addresses outside of all pools, and an address in two pools belongs to the first.
   */
  readonly pools?: readonly SubnetPoolProps[];
  /**
   * The MTU of the pods' interfaces. The default is the MTU between the nodes, minus the tunnel's overhead.
   */
  readonly mtu?: number;
  /**
   * Serves the pods that no other Subnet serves; several such Subnets must be in one Vpc and differ in priority.
   */
  readonly default?: boolean;
  /**
   * Selects the namespaces whose pods get their addresses from this Subnet. {} selects all namespaces. If omitted, no namespace is selected.
   */
  readonly namespaceSelector?: LabelSelector;
  /**
   * Of the namespaces that namespaceSelector selects, serves only pods with these labels. The default is all.
   */
  readonly podSelector?: LabelSelector;
  /**
   * The order among Subnets that serve one pod: the smaller number wins. Default: 500.
   */
  readonly priority?: number;
  /**
   * Which namespaces may name this Subnet in an IP of their own. Default: {"from":"Served"}.
   */
  readonly allowedNamespaces?: SubnetAllowedNamespacesProps;
  /**
   * Which workloads keep their addresses while no pod runs. A pod of a StatefulSet keeps them until the StatefulSet is deleted or scaled below that pod. A stopped virtual machine keeps them until it is deleted. Default: "Never".
   */
  readonly retain?: 'Never' | 'StatefulSets' | 'VirtualMachines' | 'StatefulSetsAndVirtualMachines';
  /**
   * Permits IPs with spec.virtual, whose addresses move between pods. If omitted, no namespace may have one here.
   */
  readonly virtualIPs?: SubnetVirtualIPsProps;
  /**
   * Quotas of this Subnet.
   */
  readonly limits?: SubnetLimitsProps;
  /**
   * The highest rate of each pod, with or without a QoSPolicy, and whether QoSPolicies may mark packets. Default: {"marking":"Allowed"}.
   */
  readonly qos?: SubnetQoSProps;
  /**
   * How traffic leaves the Vpc. Default: {"mode":"Auto","snat":"Enabled"}.
   */
  readonly egress?: SubnetEgressProps;
  /**
   * Which sources may open connections into this Subnet; pods of the Subnet itself and the kubelet's probes always may. Default: {"mode":"Open"}.
   */
  readonly isolation?: SubnetIsolationProps;
  /**
   * Answers DHCPv4 and DHCPv6 requests of virtual machines and of pods that ask. Default: {"mode":"Disabled","leaseSeconds":3600}.
   */
  readonly dhcp?: SubnetDhcpProps;
  /**
   * Stretches the Subnet to hosts behind VTEPs of the fabric, through the BGPPeers that announce it; needs OVN 26.03.
   */
  readonly evpn?: SubnetEVPNProps;
  /**
   * IPv6 router advertisements; addresses always come from an IP, never from SLAAC. Default: {"mode":"Disabled"}.
   */
  readonly routerAdvertisements?: SubnetRouterAdvertisementsProps;
}

/**
 * Where the physical network of an External Subnet is; optional for type Unmanaged.
 */
export interface SubnetPhysicalProps {
  /**
   * The ProviderNetwork whose uplinks lead there.
   */
  readonly providerNetwork: ProviderNetwork | string;
  /**
   * The addresses of the Vpc's router on this network, at most one of each family. If omitted, the router takes free addresses.
   */
  readonly routerAddresses?: readonly string[];
  /**
   * The VLAN tag of the network on the uplinks. The default is untagged.
   */
  readonly vlan?: number;
}

/**
 * One pool.
 */
export interface SubnetPoolProps {
  /**
   * The pool's name in this list.
   */
  readonly name: string;
  /**
   * Addresses and ranges inside cidrs, for example 10.1.0.5 or 10.1.0.5-10.1.0.9. If the pool has no range of an address family, its pods get their address of that family from outside all pools.
   */
  readonly ranges: readonly string[];
  /**
   * The namespaces whose pods get their addresses here. The default is all that the Subnet serves.
   */
  readonly namespaceSelector?: LabelSelector;
  /**
   * Limits the pool to pods with these labels. The default is all pods of the selected namespaces.
   */
  readonly podSelector?: LabelSelector;
}

/**
 * Which namespaces may name this Subnet in an IP of their own.
 */
export interface SubnetAllowedNamespacesProps {
  /**
   * Served permits the namespaces whose pods the Subnet serves. Selector permits the namespaces that the field selector matches. All permits every namespace, and None permits no namespace. Default: "Served".
   */
  readonly from?: 'Served' | 'Selector' | 'All' | 'None';
  /**
   * The namespaces of from: Selector.
   */
  readonly selector?: LabelSelector;
}

/**
 * Permits IPs with spec.virtual, whose addresses move between pods. If omitted, no namespace may have one here.
 */
export interface SubnetVirtualIPsProps {
  /**
   * The namespaces that may create virtual IPs. They must also be in allowedNamespaces. {} selects all namespaces.
   */
  readonly namespaceSelector: LabelSelector;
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
 * How traffic leaves the Vpc.
 */
export interface SubnetEgressProps {
  /**
   * Distributed: each pod leaves by its own node; Centralized: through gateways; None: nothing leaves; Auto: Distributed where the Vpc has a nodeAttachment, else None. Default: "Auto".
   */
  readonly mode?: 'Auto' | 'Distributed' | 'Centralized' | 'None';
  /**
   * The Gateways of mode Centralized: those that are Ready with the smallest priority share the flows.
   */
  readonly gateways?: readonly (Gateway | string)[];
  /**
   * Whether packets leave with an address of the node (Distributed) or of the Gateway (Centralized) instead of the pod's own. Default: "Enabled".
   */
  readonly snat?: 'Enabled' | 'Disabled';
  /**
   * The source addresses for SNAT, chosen from the Gateways' addresses and at most one of each family. The default is each Gateway's first address.
   */
  readonly snatAddresses?: readonly string[];
  /**
   * Destinations to which packets leave with the pod's own address, for example the ranges of an on-premises network.
   */
  readonly snatExceptions?: readonly string[];
}

/**
 * Which sources may open connections into this Subnet; pods of the Subnet itself and the kubelet's probes always may.
 */
export interface SubnetIsolationProps {
  /**
   * Open: any source with a route may connect; Private: only the sources in allowFrom may. Default: "Open".
   */
  readonly mode?: 'Open' | 'Private';
  /**
   * The Subnets and ranges that may open connections into this Private Subnet.
   */
  readonly allowFrom?: readonly SubnetPeerProps[];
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
 * Stretches the Subnet to hosts behind VTEPs of the fabric, through the BGPPeers that announce it; needs OVN 26.03.
 */
export interface SubnetEVPNProps {
  /**
   * The VXLAN network identifier that the fabric has for this network.
   */
  readonly vni: number;
}

/**
 * IPv6 router advertisements; addresses always come from an IP, never from SLAAC.
 */
export interface SubnetRouterAdvertisementsProps {
  /**
   * Stateful and Stateless: addresses and options come by DHCPv6, never by SLAAC; Disabled: no advertisements. Default: "Disabled".
   */
  readonly mode?: 'Disabled' | 'Stateful' | 'Stateless';
  /**
   * The shortest time between two advertisements, in seconds.
   */
  readonly minIntervalSeconds?: number;
  /**
   * The longest time between two advertisements, in seconds.
   */
  readonly maxIntervalSeconds?: number;
}

/** What a {@link Subnet} is made of. */
export interface SubnetProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: SubnetSpecProps;
}

/** A network in a Vpc: its address ranges, the pods that it serves, and its rules for access and egress. */
export class Subnet extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'Subnet';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: SubnetProps) {
    super(scope, id, { apiVersion, kind: 'Subnet' }, props);
  }
}
