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
   * An Overlay Subnet is a virtual network in a Vpc. An External Subnet describes a physical network, and provides addresses for Gateways, floating IPs and Services, and also for pods if spec.vpc is set. An Unmanaged Subnet is a plain layer 2 network for additional interfaces, without address management, router or policies. Default: "Overlay".
   */
  readonly type?: 'Overlay' | 'External' | 'Unmanaged';
  /**
   * The Vpc that this Subnet belongs to. An External Subnet needs a Vpc only to serve pods, and an Unmanaged Subnet cannot have one.
   */
  readonly vpc?: Vpc | string;
  /**
   * The physical network and VLAN of the Subnet. The field is required for the type External, and optional for the type Unmanaged.
   */
  readonly physical?: SubnetPhysicalProps;
  /**
   * The Subnet's address ranges, at most one for IPv4 and one for IPv6. Only a Subnet of type Unmanaged has none. While pods run, you can replace a range by a wider range that contains it, or append a range of the other address family. Default: [].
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
   * Parts of the Subnet's range that are reserved for selected pods. Other pods get addresses outside all pools. If two pools contain the same address, the address belongs to the first pool.
   */
  readonly pools?: readonly SubnetPoolProps[];
  /**
   * The MTU of the pods' interfaces. The default is the MTU between the nodes, minus the tunnel's overhead.
   */
  readonly mtu?: number;
  /**
   * Makes this a default Subnet, which gives addresses to the pods that no other Subnet selects. If there are several default Subnets, they must be in one Vpc and have different priorities.
   */
  readonly default?: boolean;
  /**
   * Selects the namespaces whose pods get their addresses from this Subnet. {} selects all namespaces. If omitted, no namespace is selected.
   */
  readonly namespaceSelector?: LabelSelector;
  /**
   * Limits the Subnet to the pods with these labels, within the namespaces that namespaceSelector selects. The default is all pods of these namespaces.
   */
  readonly podSelector?: LabelSelector;
  /**
   * If several Subnets select a pod, the Subnet with the smallest priority comes first. Default: 500.
   */
  readonly priority?: number;
  /**
   * Which namespaces may request addresses of this Subnet explicitly, by naming it in an IP object or a NetworkAttachment. Default: {"from":"Served"}.
   */
  readonly allowedNamespaces?: SubnetAllowedNamespacesProps;
  /**
   * Which workloads keep their addresses while their pod does not exist. A StatefulSet's pod keeps its addresses until you delete the StatefulSet, or until scaling down removes that pod. A stopped virtual machine keeps its addresses until you delete the machine. Default: "Never".
   */
  readonly retain?: 'Never' | 'StatefulSets' | 'VirtualMachines' | 'StatefulSetsAndVirtualMachines';
  /**
   * Permits virtual IPs in this Subnet, which are addresses that a program such as keepalived moves between pods. If omitted, no namespace may create a virtual IP in the Subnet.
   */
  readonly virtualIPs?: SubnetVirtualIPsProps;
  /**
   * Quotas of this Subnet.
   */
  readonly limits?: SubnetLimitsProps;
  /**
   * The maximum bandwidth of each pod in the Subnet, which no QoSPolicy can exceed, and whether QoSPolicies may set DSCP marks. Default: {"marking":"Allowed"}.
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
   * The Subnet's DHCPv4 and DHCPv6 server, for virtual machines and for pods that run a DHCP client. Default: {"mode":"Disabled","leaseSeconds":3600}.
   */
  readonly dhcp?: SubnetDhcpProps;
  /**
   * Extends the Subnet at layer 2 to the hosts of an EVPN-VXLAN fabric. A BGPPeer must announce the Subnet, and you need OVN 26.03.
   */
  readonly evpn?: SubnetEVPNProps;
  /**
   * The IPv6 router advertisements that the Subnet sends. Subnetes always assigns the addresses itself, so pods and virtual machines can't use SLAAC. Default: {"mode":"Disabled"}.
   */
  readonly routerAdvertisements?: SubnetRouterAdvertisementsProps;
}

/**
 * The physical network and VLAN of the Subnet. The field is required for the type External, and optional for the type Unmanaged.
 */
export interface SubnetPhysicalProps {
  /**
   * The ProviderNetwork that names the nodes' NICs on this physical network.
   */
  readonly providerNetwork: ProviderNetwork | string;
  /**
   * The addresses of the Vpc's router on this network, at most one of each family. If omitted, the router takes free addresses.
   */
  readonly routerAddresses?: readonly string[];
  /**
   * The VLAN ID of the physical network. If omitted, packets are untagged.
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
   * The pool's addresses and ranges, which must be inside spec.cidrs, for example 10.1.0.5 or 10.1.0.5-10.1.0.9. If a dual-stack Subnet's pool lists only IPv4 addresses, the pool's pods get IPv6 addresses that are in no pool, and the reverse.
   */
  readonly ranges: readonly string[];
  /**
   * Selects the namespaces whose pods get their addresses from this pool. The default is all namespaces that use the Subnet.
   */
  readonly namespaceSelector?: LabelSelector;
  /**
   * Limits the pool to pods with these labels. The default is all pods of the selected namespaces.
   */
  readonly podSelector?: LabelSelector;
}

/**
 * Which namespaces may request addresses of this Subnet explicitly, by naming it in an IP object or a NetworkAttachment.
 */
export interface SubnetAllowedNamespacesProps {
  /**
   * Served permits the namespaces whose pods get their addresses from this Subnet anyway. Selector permits the namespaces that allowedNamespaces.selector matches. All permits every namespace, and None permits no namespace. Default: "Served".
   */
  readonly from?: 'Served' | 'Selector' | 'All' | 'None';
  /**
   * Selects the permitted namespaces, if allowedNamespaces.from is Selector.
   */
  readonly selector?: LabelSelector;
}

/**
 * Permits virtual IPs in this Subnet, which are addresses that a program such as keepalived moves between pods. If omitted, no namespace may create a virtual IP in the Subnet.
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
   * How many IP objects one namespace may have in the Subnet. Each pod interface has one IP object. The default is no limit.
   */
  readonly addressesPerNamespace?: number;
}

/**
 * The maximum bandwidth of each pod in the Subnet, which no QoSPolicy can exceed, and whether QoSPolicies may set DSCP marks.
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
   * Whether QoSPolicies may set the DSCP field in the packets of the Subnet's pods. Default: "Allowed".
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
   * The number of bits that may pass in one burst. The default is the amount that the rate allows in half a second.
   */
  readonly burst?: string;
}

/**
 * How traffic leaves the Vpc.
 */
export interface SubnetEgressProps {
  /**
   * How the Subnet's pods reach the outside. With Distributed, each pod's traffic leaves through the pod's own node. With Centralized, it leaves through the Gateways in egress.gateways. With None, pods can't reach the outside. Auto means Distributed if the Vpc has a nodeAttachment, and None otherwise. Default: "Auto".
   */
  readonly mode?: 'Auto' | 'Distributed' | 'Centralized' | 'None';
  /**
   * The Gateways to use if egress.mode is Centralized. Traffic is spread over those Ready Gateways that have the smallest spec.priority.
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
   * Allows connections from all addresses of the named Subnet, which must be in the same Vpc.
   */
  readonly subnet?: Subnet | string;
  /**
   * Allows connections from all addresses of this range.
   */
  readonly cidr?: string;
  /**
   * The ports of the pods to which this source may connect; absent means every protocol and port.
   */
  readonly ports?: readonly PortRange[];
}

/**
 * The Subnet's DHCPv4 and DHCPv6 server, for virtual machines and for pods that run a DHCP client.
 */
export interface SubnetDhcpProps {
  /**
   * Whether the Subnet answers DHCP requests. Default: "Disabled".
   */
  readonly mode?: 'Enabled' | 'Disabled';
  /**
   * The lease time in seconds. Default: 3600.
   */
  readonly leaseSeconds?: number;
  /**
   * The DNS servers that DHCP announces, in order of preference.
   */
  readonly dnsServers?: readonly string[];
  /**
   * The DNS search domains that DHCP announces, in order of preference. DHCPv6 announces only one domain.
   */
  readonly searchDomains?: readonly string[];
  /**
   * The NTP servers that DHCP announces, in order of preference. They must have IPv4 addresses, because OVN has no DHCPv6 option for NTP.
   */
  readonly ntpServers?: readonly string[];
}

/**
 * Extends the Subnet at layer 2 to the hosts of an EVPN-VXLAN fabric. A BGPPeer must announce the Subnet, and you need OVN 26.03.
 */
export interface SubnetEVPNProps {
  /**
   * The VXLAN network identifier that the fabric has for this network.
   */
  readonly vni: number;
}

/**
 * The IPv6 router advertisements that the Subnet sends. Subnetes always assigns the addresses itself, so pods and virtual machines can't use SLAAC.
 */
export interface SubnetRouterAdvertisementsProps {
  /**
   * With Stateful or Stateless, the Subnet sends router advertisements, and guests get their addresses and options by DHCPv6, never by SLAAC. With Disabled, the Subnet sends no advertisements. Default: "Disabled".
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
