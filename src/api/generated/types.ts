// Generated from crds/schemas by `make generate`: do not edit.
import type { Resource } from '../resource.ts';

/**
 * The desired state, written by the network admin.
 */
export interface VpcSpec {
  /**
   * Connects every node to this Vpc, so that nodes and pods reach each other. If omitted, the Vpc is private, and nodes have no route into it.
   */
  readonly nodeAttachment?: VpcNodeAttachment;
  /**
   * Static routes of the Vpc's router, which match packets by their destination or source address. If a route has several next hops, connections are spread over them (ECMP).
   */
  readonly staticRoutes?: readonly VpcStaticRoute[];
  /**
   * Rules for policy-based routing, which take precedence over the Vpc's routes. If several rules match a packet, the rule with the smallest priority applies.
   */
  readonly policyRoutes?: readonly VpcPolicyRoute[];
  /**
   * Services outside this Vpc that its pods can use at their ClusterIP, for example cluster DNS. The default is clusterServices of the NetworkConfig. An empty list allows no Service.
   */
  readonly clusterServices?: readonly ServiceName[];
  /**
   * Services of this Vpc that nodes can reach at their ClusterIP, even though the Vpc has no nodeAttachment. List a webhook's Service here so that the API server can call it. By default, the list is empty.
   */
  readonly servicesForNodes?: readonly ServiceName[];
  /**
   * Which pods receive IP multicast. With Flooded, the default, all pods in the sender's Subnet do. With Joined, the pods of the Vpc that have joined the group do.
   */
  readonly multicast?: 'Flooded' | 'Joined';
  /**
   * Services of this Vpc that external clients can reach at their NodePorts and load balancer addresses, even though the Vpc has no nodeAttachment. By default, the list is empty.
   */
  readonly exposedServices?: readonly ServiceName[];
  /**
   * Services of this Vpc that selected pods of the default Vpc, such as an ingress controller, can reach at their ClusterIP. By default, the list is empty.
   */
  readonly sharedServices?: readonly VpcSharedService[];
  /**
   * The private address ranges that pods may reach when their traffic leaves with a node's address. The field applies to Vpcs without nodeAttachment, whose pods otherwise reach only public addresses. Nodes, Services, other Vpcs and cloud metadata services stay blocked, even if a listed range contains them.
   */
  readonly allowedPrivateCidrs?: readonly string[];
  /**
   * The maximum number of simultaneous connections that one node forwards for the Vpc. The limit applies separately to outgoing connections, and to incoming connections to the Services in exposedServices and sharedServices. The default is 16384, or no limit in a Vpc with nodeAttachment.
   */
  readonly connectionsPerNode?: number;
}

/**
 * Connects every node to this Vpc, so that nodes and pods reach each other. If omitted, the Vpc is private, and nodes have no route into it.
 */
export interface VpcNodeAttachment {
  /**
   * The ranges of the nodes' addresses in this Vpc, at most one of each family. The default is spec.joinCidrs of the NetworkConfig.
   */
  readonly cidrs?: readonly string[];
  /**
   * The name of the nodes' interface in this Vpc. Default: "ovn0".
   */
  readonly interface: string;
}

/**
 * One route.
 */
export interface VpcStaticRoute {
  /**
   * The route's name in this list.
   */
  readonly name: string;
  /**
   * Matches packets to this range; the longest prefix wins.
   */
  readonly destination?: string;
  /**
   * Matches packets whose source address is in this range. The router prefers the route with the longest prefix, even between source and destination routes. A narrow source range can therefore divert traffic that is meant for the Vpc's own Subnets or for the nodes. To avoid that, use an entry of policyRoutes with the action Reroute.
   */
  readonly source?: string;
  /**
   * The addresses of the routers to which matching packets are sent.
   */
  readonly nextHops?: readonly string[];
  /**
   * Drops the packets that match this route.
   */
  readonly blackhole?: boolean;
  /**
   * Lets the pod or virtual machine at the next hop act as a router: it may receive packets for the destination range, and send packets from that range. The next hop must be the address of an IP object that a user created.
   */
  readonly forwarding?: boolean;
}

/**
 * One policy: a packet must match sources, destinations and ports, where given.
 */
export interface VpcPolicyRoute {
  /**
   * The policy's name in this list.
   */
  readonly name: string;
  /**
   * The order among the policies: the smaller number wins.
   */
  readonly priority: number;
  /**
   * Matches packets from these ranges. The default is every source.
   */
  readonly sources?: readonly string[];
  /**
   * Matches packets to these ranges. The default is every destination.
   */
  readonly destinations?: readonly string[];
  /**
   * Matches packets to these destination ports. The default is every protocol and port.
   */
  readonly ports?: readonly PortRange[];
  /**
   * What happens to the packet: it is routed as usual, dropped, or sent to nextHops.
   */
  readonly action: 'Allow' | 'Drop' | 'Reroute';
  /**
   * The routers to which matching packets are sent, if the action is Reroute.
   */
  readonly nextHops?: readonly string[];
}

/**
 * Ports of one transport protocol.
 */
export interface PortRange {
  /**
   * The transport protocol.
   */
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  /**
   * The destination port, or the first of a range. The default is all ports of the protocol.
   */
  readonly port?: number;
  /**
   * The last destination port of a range.
   */
  readonly endPort?: number;
}

/**
 * A Kubernetes Service.
 */
export interface ServiceName {
  /**
   * The namespace of the Service, for example kube-system.
   */
  readonly namespace: string;
  /**
   * The name of the Service, for example kube-dns.
   */
  readonly name: string;
}

/**
 * A Service and its clients.
 */
export interface VpcSharedService {
  /**
   * The namespace of the Service.
   */
  readonly namespace: string;
  /**
   * The name of the Service.
   */
  readonly name: string;
  /**
   * The namespaces whose pods in the default Vpc may connect.
   */
  readonly namespaceSelector: LabelSelector;
}

/**
 * The namespaces whose pods in the default Vpc may connect.
 */
export interface LabelSelector {
  /**
   * Labels that an object must have with exactly these values.
   */
  readonly matchLabels?: {
    readonly [k: string]: string;
  };
  /**
   * Conditions that an object's labels must all meet.
   */
  readonly matchExpressions?: readonly LabelSelectorRequirement[];
}

/**
 * One condition on one label.
 */
export interface LabelSelectorRequirement {
  /**
   * The label's key.
   */
  readonly key: string;
  /**
   * How the label's value relates to the values.
   */
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
  /**
   * The values for the operators In and NotIn. Omit them for other operators.
   */
  readonly values?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface VpcStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The name of the OVN logical router.
   */
  readonly router?: string;
  /**
   * The number of Subnets in this Vpc.
   */
  readonly subnets?: number;
  /**
   * The number of Gateways of this Vpc.
   */
  readonly gateways?: number;
  /**
   * An internal number of this Vpc that never changes. It appears in the names of the Vpc's network interfaces on the nodes, such as vpclink12.
   */
  readonly link?: number;
  /**
   * The number of nodes that are connected to this Vpc through its nodeAttachment.
   */
  readonly attachedNodes?: number;
  /**
   * The Services outside this Vpc that its pods can use now, each as namespace/name.
   */
  readonly clusterServices?: readonly string[];
  /**
   * The Services from spec.servicesForNodes that nodes can currently reach, each as namespace/name.
   */
  readonly servicesForNodes?: readonly string[];
  /**
   * An internal number that appears in the names of the network interfaces through which nodes reach this Vpc's Services.
   */
  readonly serviceLink?: number;
  /**
   * The source addresses that pods see when a node forwards an external client with SNAT, as for a NodePort. These ranges are a part of status.joinCidrs. The field is present only if the NetworkConfig's policyEnforcement is Strict.
   */
  readonly forwardedCidrs?: readonly string[];
  /**
   * The ranges that the nodes' addresses in this Vpc come from.
   */
  readonly joinCidrs?: readonly string[];
  /**
   * The Services of spec.exposedServices that are in effect, each as namespace/name.
   */
  readonly exposedServices?: readonly string[];
  /**
   * The Services of spec.sharedServices that are in effect, each as namespace/name.
   */
  readonly sharedServices?: readonly string[];
  /**
   * The Gateways of this Vpc that use their node's address (external.nodeAddress). Each agent reads this list to learn which of these Gateways to set up on its node.
   */
  readonly nodeGateways?: readonly VpcNodeGateway[];
}

/**
 * One observation about the resource.
 */
export interface Condition {
  /**
   * The type: Accepted, ResolvedRefs, Programmed, Ready, Reconciling, Stalled, PodsElsewhere or NodesMirrored.
   */
  readonly type: string;
  /**
   * True, False or Unknown.
   */
  readonly status: 'True' | 'False' | 'Unknown';
  /**
   * The metadata.generation that this condition describes.
   */
  readonly observedGeneration?: number;
  /**
   * When status last changed.
   */
  readonly lastTransitionTime: string;
  /**
   * A documented CamelCase word for the cause.
   */
  readonly reason: string;
  /**
   * A sentence for people: what is wrong, because of which object, and what to do.
   */
  readonly message: string;
}

/**
 * One Gateway.
 */
export interface VpcNodeGateway {
  /**
   * The name of the Gateway.
   */
  readonly name: string;
  /**
   * An internal number that never changes, and appears in the names of the Gateway's network interfaces on a node.
   */
  readonly link: number;
  /**
   * The active node and the standby nodes, sorted by name.
   */
  readonly nodes: readonly string[];
}

/**
 * The desired state, written by the network admin.
 */
export interface VpcPeeringSpec {
  /**
   * The first Vpc.
   */
  readonly vpc: string;
  /**
   * The second Vpc.
   */
  readonly peer: string;
  /**
   * The RemoteCluster that has the second Vpc. The default is this cluster.
   */
  readonly cluster?: string;
  /**
   * The ranges of the first Vpc (spec.vpc) that the second Vpc can reach. The default is all Subnets of the first Vpc.
   */
  readonly cidrs?: readonly string[];
  /**
   * The ranges of the second Vpc (spec.peer) that the first Vpc can reach. The default is all Subnets of the second Vpc. The field is required if the second Vpc is in another cluster.
   */
  readonly peerCidrs?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface VpcPeeringStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * An internal number that identifies the connection between the two Vpcs' routers in OVN. Subnetes derives that connection's IP addresses from the number, which never changes.
   */
  readonly link?: number;
  /**
   * The ranges of the first Vpc (spec.vpc) that the second Vpc can currently reach.
   */
  readonly cidrs?: readonly string[];
  /**
   * The ranges of the second Vpc (spec.peer) that the first Vpc can currently reach.
   */
  readonly peerCidrs?: readonly string[];
  /**
   * The node that currently carries the traffic to the other cluster.
   */
  readonly activeNode?: string;
  /**
   * The settings from which the agents create the tunnels to the other cluster. The field is absent until both clusters have a matching VpcPeering.
   */
  readonly tunnel?: VpcPeeringTunnel;
}

/**
 * The settings from which the agents create the tunnels to the other cluster. The field is absent until both clusters have a matching VpcPeering.
 */
export interface VpcPeeringTunnel {
  /**
   * The tunnels' Geneve VNI, which is derived from the names of both clusters and both Vpcs.
   */
  readonly key: number;
  /**
   * The size of the largest packet that a pod can send to the other cluster.
   */
  readonly mtu: number;
  /**
   * True if the tunnels run inside WireGuard.
   */
  readonly encrypted?: boolean;
  /**
   * The nodes of this cluster that can carry the peering's traffic, in their order for failover.
   */
  readonly nodes: readonly VpcPeeringTunnelNode[];
  /**
   * The nodes of the other cluster that can carry the peering's traffic.
   */
  readonly remotes: readonly VpcPeeringTunnelRemote[];
}

/**
 * One border node.
 */
export interface VpcPeeringTunnelNode {
  /**
   * The name of the node.
   */
  readonly name: string;
  /**
   * The node's IP address inside the WireGuard tunnel.
   */
  readonly innerAddress?: string;
}

/**
 * One border node.
 */
export interface VpcPeeringTunnelRemote {
  /**
   * The address at which this cluster reaches the remote node.
   */
  readonly address: string;
  /**
   * The node's IP address inside the WireGuard tunnel.
   */
  readonly innerAddress?: string;
  /**
   * The node's WireGuard public key, in Base64.
   */
  readonly publicKey?: string;
}

/**
 * The desired state, written by the network admin.
 */
export interface RemoteClusterSpec {
  /**
   * The URL of the API server of the other cluster.
   */
  readonly server: string;
  /**
   * The Secret in subnetes-system that has the credentials for the other cluster's API server, in the keys token and ca.crt.
   */
  readonly secret: string;
  /**
   * Which nodes may carry the traffic to the other cluster, as border nodes. A node must also be Ready, and its NodeNetwork must not deny Gateways. Default: {"replicas":2}.
   */
  readonly placement: RemoteClusterPlacement;
  /**
   * The MTU of the network between the clusters, including tunnel headers. The default is the MTU between this cluster's nodes.
   */
  readonly mtu?: number;
  /**
   * With Allowed, the link carries unencrypted packets if this cluster enforces encryption and the other cluster does not. The default is Denied.
   */
  readonly clearTraffic?: 'Allowed' | 'Denied';
}

/**
 * Which nodes may carry the traffic to the other cluster, as border nodes. A node must also be Ready, and its NodeNetwork must not deny Gateways.
 */
export interface RemoteClusterPlacement {
  /**
   * Selects the candidate nodes by their labels. The default is all nodes.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The number of nodes that can carry the traffic to the other cluster. One of them is active, and the others are standbys. Default: 2.
   */
  readonly replicas: number;
  /**
   * The nodes to use if possible, in order of preference.
   */
  readonly preferredNodes?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface RemoteClusterStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The nodes of this cluster that carry the traffic to the other cluster (border nodes).
   */
  readonly nodes?: readonly string[];
  /**
   * Whether traffic between the two clusters is encrypted. The field is absent until the settings of both clusters agree.
   */
  readonly link?: 'Clear' | 'Encrypted';
  /**
   * The nodes, peerings and Services that this cluster publishes for the other cluster. The other cluster's controller reads this field.
   */
  readonly offer?: ClusterOffer;
  /**
   * The last valid copy of the nodes, peerings and Services that the other cluster has published for this cluster.
   */
  readonly heard?: ClusterOffer;
}

/**
 * The nodes, peerings and Services that this cluster publishes for the other cluster. The other cluster's controller reads this field.
 */
export interface ClusterOffer {
  /**
   * The name of the cluster that publishes this information.
   */
  readonly cluster: string;
  /**
   * The publishing cluster's border nodes, which carry the traffic between the two clusters.
   */
  readonly nodes: readonly ClusterOfferNode[];
  /**
   * The MTU of the network between the two clusters, according to the cluster that publishes this information.
   */
  readonly mtu?: number;
  /**
   * Whether the publishing cluster encrypts traffic between the clusters. With Required, it refuses unencrypted traffic. With Preferred, it also accepts unencrypted traffic. If absent, it does not encrypt.
   */
  readonly encryption?: 'Required' | 'Preferred';
  /**
   * The Services that the publishing cluster exports to the other cluster.
   */
  readonly services?: readonly ClusterOfferService[];
  /**
   * The publishing cluster's VpcPeerings with the other cluster.
   */
  readonly peerings: readonly ClusterOfferPeering[];
}

/**
 * One border node.
 */
export interface ClusterOfferNode {
  /**
   * The address at which the other cluster reaches this node.
   */
  readonly address: string;
  /**
   * The node's WireGuard public key for traffic between clusters, in Base64.
   */
  readonly publicKey?: string;
}

/**
 * One exported Service.
 */
export interface ClusterOfferService {
  /**
   * The namespace of the exported Service.
   */
  readonly namespace: string;
  /**
   * The name of the exported Service.
   */
  readonly name: string;
  /**
   * When the ServiceExport was created. If several clusters export the Service with different settings, the oldest export's settings apply.
   */
  readonly created: string;
  /**
   * True if the exported Service is headless, and so has no ClusterIP.
   */
  readonly headless?: boolean;
  /**
   * The session affinity timeout of the exported Service. The field is absent if the Service has no session affinity.
   */
  readonly affinitySeconds?: number;
  /**
   * The address families of the exported Service.
   */
  readonly families: readonly ('IPv4' | 'IPv6')[];
  /**
   * The ports of the exported Service.
   */
  readonly ports: readonly ClusterOfferPort[];
  /**
   * The ready endpoints of the exported Service that the other cluster can reach, grouped by Vpc and ports.
   */
  readonly slices: readonly ClusterOfferSlice[];
}

/**
 * One port.
 */
export interface ClusterOfferPort {
  /**
   * The port's name, which matches a port of the Service to a port of its endpoints.
   */
  readonly name?: string;
  /**
   * The port's transport protocol.
   */
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  /**
   * The port number.
   */
  readonly port: number;
  /**
   * The port's application protocol.
   */
  readonly appProtocol?: string;
}

/**
 * Endpoints in one Vpc with the same ports.
 */
export interface ClusterOfferSlice {
  /**
   * The Vpc in which these endpoints run, in the exporting cluster.
   */
  readonly vpc: string;
  /**
   * The ports of these endpoints.
   */
  readonly ports: readonly ClusterOfferPort[];
  /**
   * The pods behind the exported Service.
   */
  readonly endpoints: readonly ClusterOfferEndpoint[];
}

/**
 * One address of a pod.
 */
export interface ClusterOfferEndpoint {
  /**
   * The pod's IP address.
   */
  readonly address: string;
  /**
   * The pod's host name, which becomes a part of its DNS name if the Service is headless.
   */
  readonly hostname?: string;
}

/**
 * One half of a peering.
 */
export interface ClusterOfferPeering {
  /**
   * The peered Vpc in the cluster that publishes this information.
   */
  readonly vpc: string;
  /**
   * The peered Vpc in the cluster that reads this information.
   */
  readonly peer: string;
  /**
   * The address ranges of the publishing cluster's Vpc that the other cluster may reach.
   */
  readonly cidrs: readonly string[];
  /**
   * The address ranges that the publishing cluster's Vpc routes to the other cluster.
   */
  readonly peerCidrs: readonly string[];
  /**
   * The size of the largest packet that every pod of the publishing cluster's Vpc can receive.
   */
  readonly mtu?: number;
}

/**
 * The desired state, written by the network admin.
 */
export interface SubnetSpec {
  /**
   * An Overlay Subnet is a virtual network in a Vpc. An External Subnet describes a physical network, and provides addresses for Gateways, floating IPs and Services, and also for pods if spec.vpc is set. An Unmanaged Subnet is a plain layer 2 network for additional interfaces, without address management, router or policies. Default: "Overlay".
   */
  readonly type: 'Overlay' | 'External' | 'Unmanaged';
  /**
   * The Vpc that this Subnet belongs to. An External Subnet needs a Vpc only to serve pods, and an Unmanaged Subnet cannot have one.
   */
  readonly vpc?: string;
  /**
   * The physical network and VLAN of the Subnet. The field is required for the type External, and optional for the type Unmanaged.
   */
  readonly physical?: SubnetPhysical;
  /**
   * The Subnet's address ranges, at most one for IPv4 and one for IPv6. Only a Subnet of type Unmanaged has none. While pods run, you can replace a range by a wider range that contains it, or append a range of the other address family. Default: [].
   */
  readonly cidrs: readonly string[];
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
  readonly pools?: readonly SubnetPool[];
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
  readonly priority: number;
  /**
   * Which namespaces may request addresses of this Subnet explicitly, by naming it in an IP object or a NetworkAttachment. Default: {"from":"Served"}.
   */
  readonly allowedNamespaces: SubnetAllowedNamespaces;
  /**
   * Which workloads keep their addresses while their pod does not exist. A StatefulSet's pod keeps its addresses until you delete the StatefulSet, or until scaling down removes that pod. A stopped virtual machine keeps its addresses until you delete the machine. Default: "Never".
   */
  readonly retain: 'Never' | 'StatefulSets' | 'VirtualMachines' | 'StatefulSetsAndVirtualMachines';
  /**
   * Permits virtual IPs in this Subnet, which are addresses that a program such as keepalived moves between pods. If omitted, no namespace may create a virtual IP in the Subnet.
   */
  readonly virtualIPs?: SubnetVirtualIPs;
  /**
   * Quotas of this Subnet.
   */
  readonly limits?: SubnetLimits;
  /**
   * The maximum bandwidth of each pod in the Subnet, which no QoSPolicy can exceed, and whether QoSPolicies may set DSCP marks. Default: {"marking":"Allowed"}.
   */
  readonly qos: SubnetQoS;
  /**
   * How traffic leaves the Vpc. Default: {"mode":"Auto","snat":"Enabled"}.
   */
  readonly egress: SubnetEgress;
  /**
   * Which sources may open connections into this Subnet; pods of the Subnet itself and the kubelet's probes always may. Default: {"mode":"Open"}.
   */
  readonly isolation: SubnetIsolation;
  /**
   * The Subnet's DHCPv4 and DHCPv6 server, for virtual machines and for pods that run a DHCP client. Default: {"mode":"Disabled","leaseSeconds":3600}.
   */
  readonly dhcp: SubnetDhcp;
  /**
   * Extends the Subnet at layer 2 to the hosts of an EVPN-VXLAN fabric. A BGPPeer must announce the Subnet, and you need OVN 26.03.
   */
  readonly evpn?: SubnetEVPN;
  /**
   * The IPv6 router advertisements that the Subnet sends. Subnetes always assigns the addresses itself, so pods and virtual machines can't use SLAAC. Default: {"mode":"Disabled"}.
   */
  readonly routerAdvertisements: SubnetRouterAdvertisements;
}

/**
 * The physical network and VLAN of the Subnet. The field is required for the type External, and optional for the type Unmanaged.
 */
export interface SubnetPhysical {
  /**
   * The ProviderNetwork that names the nodes' NICs on this physical network.
   */
  readonly providerNetwork: string;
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
export interface SubnetPool {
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
export interface SubnetAllowedNamespaces {
  /**
   * Served permits the namespaces whose pods get their addresses from this Subnet anyway. Selector permits the namespaces that allowedNamespaces.selector matches. All permits every namespace, and None permits no namespace. Default: "Served".
   */
  readonly from: 'Served' | 'Selector' | 'All' | 'None';
  /**
   * Selects the permitted namespaces, if allowedNamespaces.from is Selector.
   */
  readonly selector?: LabelSelector;
}

/**
 * Permits virtual IPs in this Subnet, which are addresses that a program such as keepalived moves between pods. If omitted, no namespace may create a virtual IP in the Subnet.
 */
export interface SubnetVirtualIPs {
  /**
   * The namespaces that may create virtual IPs. They must also be in allowedNamespaces. {} selects all namespaces.
   */
  readonly namespaceSelector: LabelSelector;
}

/**
 * Quotas of this Subnet.
 */
export interface SubnetLimits {
  /**
   * How many IP objects one namespace may have in the Subnet. Each pod interface has one IP object. The default is no limit.
   */
  readonly addressesPerNamespace?: number;
}

/**
 * The maximum bandwidth of each pod in the Subnet, which no QoSPolicy can exceed, and whether QoSPolicies may set DSCP marks.
 */
export interface SubnetQoS {
  /**
   * The highest rate at which a pod receives.
   */
  readonly ingress?: SubnetRateLimit;
  /**
   * The highest rate at which a pod sends.
   */
  readonly egress?: SubnetRateLimit;
  /**
   * Whether QoSPolicies may set the DSCP field in the packets of the Subnet's pods. Default: "Allowed".
   */
  readonly marking: 'Allowed' | 'Denied';
}

/**
 * The highest rate at which a pod receives.
 */
export interface SubnetRateLimit {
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
export interface SubnetEgress {
  /**
   * How the Subnet's pods reach the outside. With Distributed, each pod's traffic leaves through the pod's own node. With Centralized, it leaves through the Gateways in egress.gateways. With None, pods can't reach the outside. Auto means Distributed if the Vpc has a nodeAttachment, and None otherwise. Default: "Auto".
   */
  readonly mode: 'Auto' | 'Distributed' | 'Centralized' | 'None';
  /**
   * The Gateways to use if egress.mode is Centralized. Traffic is spread over those Ready Gateways that have the smallest spec.priority.
   */
  readonly gateways?: readonly string[];
  /**
   * Whether packets leave with an address of the node (Distributed) or of the Gateway (Centralized) instead of the pod's own. Default: "Enabled".
   */
  readonly snat: 'Enabled' | 'Disabled';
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
export interface SubnetIsolation {
  /**
   * Open: any source with a route may connect; Private: only the sources in allowFrom may. Default: "Open".
   */
  readonly mode: 'Open' | 'Private';
  /**
   * The Subnets and ranges that may open connections into this Private Subnet.
   */
  readonly allowFrom?: readonly SubnetPeer[];
}

/**
 * A Subnet or a range.
 */
export interface SubnetPeer {
  /**
   * Allows connections from all addresses of the named Subnet, which must be in the same Vpc.
   */
  readonly subnet?: string;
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
export interface SubnetDhcp {
  /**
   * Whether the Subnet answers DHCP requests. Default: "Disabled".
   */
  readonly mode: 'Enabled' | 'Disabled';
  /**
   * The lease time in seconds. Default: 3600.
   */
  readonly leaseSeconds: number;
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
export interface SubnetEVPN {
  /**
   * The VXLAN network identifier that the fabric has for this network.
   */
  readonly vni: number;
}

/**
 * The IPv6 router advertisements that the Subnet sends. Subnetes always assigns the addresses itself, so pods and virtual machines can't use SLAAC.
 */
export interface SubnetRouterAdvertisements {
  /**
   * With Stateful or Stateless, the Subnet sends router advertisements, and guests get their addresses and options by DHCPv6, never by SLAAC. With Disabled, the Subnet sends no advertisements. Default: "Disabled".
   */
  readonly mode: 'Disabled' | 'Stateful' | 'Stateless';
  /**
   * The shortest time between two advertisements, in seconds.
   */
  readonly minIntervalSeconds?: number;
  /**
   * The longest time between two advertisements, in seconds.
   */
  readonly maxIntervalSeconds?: number;
}

/**
 * The observed state, written by the controller.
 */
export interface SubnetStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * When the controller noticed the last edit of the spec. Subnetes uses this time to find pods that started just before the edit, and so missed it.
   */
  readonly editedAt?: string;
  /**
   * The VXLAN network identifier from spec.evpn. The field is present only while EVPN is in effect for the Subnet.
   */
  readonly vni?: number;
  /**
   * The name of the OVN logical switch.
   */
  readonly logicalSwitch?: string;
  /**
   * The ranges that the Subnet currently uses. If you widen spec.cidrs, this field changes only when the wider range overlaps no other network.
   */
  readonly cidrs?: readonly string[];
  /**
   * The ranges from spec.cidrs that can't take effect because they overlap another network. Meanwhile, the Subnet keeps using the ranges in status.cidrs.
   */
  readonly refusedCidrs?: readonly string[];
  /**
   * The ranges that the Subnet had before it was widened. Subnetes does not assign their network and broadcast addresses, because older pods are still configured with these ranges.
   */
  readonly earlierCidrs?: readonly string[];
  /**
   * The router's addresses in this Subnet.
   */
  readonly gateways?: readonly string[];
  /**
   * The addresses of the Vpc's router on the physical network, through which pods of an External Subnet reach Services and other Subnets.
   */
  readonly router?: readonly string[];
  /**
   * The MTU of the pods' interfaces in this Subnet.
   */
  readonly mtu?: number;
  /**
   * How traffic leaves the Vpc now.
   */
  readonly egress?: SubnetEgressStatus;
  /**
   * The numbers of used and free IPv4 addresses, not counting the addresses in spec.pools.
   */
  readonly ipv4?: AddressUsage;
  /**
   * The numbers of used and free IPv6 addresses, not counting the addresses in spec.pools.
   */
  readonly ipv6?: AddressUsage;
  /**
   * The usage of each pool, in the order of spec.pools.
   */
  readonly pools?: readonly SubnetPoolUsage[];
  /**
   * The used and total addresses of each pool in one line, for example batch 20/20, db 3/10. For a dual-stack pool, the line shows the address family with fewer free addresses.
   */
  readonly poolsUsed?: string;
  /**
   * The namespaces whose pods get their addresses from this Subnet.
   */
  readonly namespaces?: SubnetServedNamespaces;
}

/**
 * How traffic leaves the Vpc now.
 */
export interface SubnetEgressStatus {
  /**
   * The egress mode that is in effect.
   */
  readonly mode?: 'Distributed' | 'Centralized' | 'None';
  /**
   * The Gateways that currently carry the Subnet's outgoing traffic.
   */
  readonly gateways?: readonly string[];
}

/**
 * The numbers of used and free IPv4 addresses, not counting the addresses in spec.pools.
 */
export interface AddressUsage {
  /**
   * The number of assignable addresses. It omits the network and broadcast addresses, the router's address, and excluded addresses.
   */
  readonly total?: string;
  /**
   * The number of addresses that are allocated or reserved.
   */
  readonly used?: string;
  /**
   * The number of free addresses.
   */
  readonly available?: string;
  /**
   * The address that was allocated last. The search for a free address continues after it.
   */
  readonly lastAllocated?: string;
}

/**
 * One pool.
 */
export interface SubnetPoolUsage {
  /**
   * The pool's name.
   */
  readonly name: string;
  /**
   * The numbers of used and free IPv4 addresses in the pool.
   */
  readonly ipv4?: AddressUsage;
  /**
   * The numbers of used and free IPv6 addresses in the pool.
   */
  readonly ipv6?: AddressUsage;
}

/**
 * The namespaces whose pods get their addresses from this Subnet.
 */
export interface SubnetServedNamespaces {
  /**
   * The number of namespaces whose pods get their addresses from this Subnet.
   */
  readonly serving?: number;
  /**
   * The namespaces that this Subnet selects, but whose pods use a Subnet of another Vpc that takes precedence.
   */
  readonly shadowed?: readonly SubnetShadowedNamespace[];
}

/**
 * A namespace and the Subnet that serves it instead.
 */
export interface SubnetShadowedNamespace {
  /**
   * The name of the namespace.
   */
  readonly namespace: string;
  /**
   * The Subnet that the namespace's pods use instead.
   */
  readonly by: string;
}

/**
 * The desired state, written by the network admin.
 */
export interface VpcClassSpec {
  /**
   * The address space from which teams' Subnets get their ranges automatically. If the list has both IPv4 and IPv6 entries, each Subnet gets one range of each family.
   */
  readonly ranges: readonly VpcClassRange[];
  /**
   * The ranges within which teams may choose their own ranges. Several teams may choose the same range. If omitted, teams cannot choose ranges.
   */
  readonly ownRanges?: readonly string[];
  /**
   * The quotas for each namespace. Lowering a quota does not remove what a namespace already has.
   */
  readonly limits: VpcClassLimits;
  /**
   * Settings for the Vpc that the controller creates for each VpcClaim.
   */
  readonly vpc?: VpcClassVpc;
  /**
   * Settings for every Subnet that the controller creates for a VpcClaim.
   */
  readonly subnet?: VpcClassSubnet;
  /**
   * Settings for the NAT gateway that the controller creates for each VpcClaim. If omitted, VpcClaims get no Gateway.
   */
  readonly gateway?: VpcClassGateway;
  /**
   * An existing Vpc in which the controller creates the Subnets of all VpcClaims of this class. The Subnets of different VpcClaims are still isolated from each other. If omitted, each VpcClaim gets its own Vpc.
   */
  readonly sharedVpc?: string;
  /**
   * With sharedVpc: the Subnets and ranges that may open connections into every team's Subnets, besides the team itself.
   */
  readonly allowFrom?: readonly SubnetPeer[];
  /**
   * Which pod interfaces use the Subnets of VpcClaims. With Additional, only the additional interfaces from NetworkAttachments do, and each pod's eth0 keeps its usual Subnet. With All, the default, eth0 uses them too.
   */
  readonly interfaces?: 'All' | 'Additional';
  /**
   * Permissions for teams to send and receive traffic through the nodes. If omitted, teams have none of these permissions. Removing a permission takes effect at once.
   */
  readonly grants?: VpcClassGrants;
}

/**
 * A supply of automatic ranges.
 */
export interface VpcClassRange {
  /**
   * The network from which the ranges of Subnets are allocated.
   */
  readonly cidr: string;
  /**
   * The prefix length of each range that is allocated to a Subnet.
   */
  readonly prefixLength: number;
}

/**
 * The quotas for each namespace. Lowering a quota does not remove what a namespace already has.
 */
export interface VpcClassLimits {
  /**
   * The maximum number of VpcClaims in a namespace.
   */
  readonly claims: number;
  /**
   * The maximum number of Subnets, over all VpcClaims of a namespace.
   */
  readonly subnets: number;
  /**
   * The maximum total size of the IPv4 ranges of a namespace's Subnets, as a number of addresses.
   */
  readonly ipv4Addresses: number;
  /**
   * The maximum number of entries in peers, over all VpcClaims of the namespace. If omitted, no peering is allowed.
   */
  readonly peerings?: number;
}

/**
 * Settings for the Vpc that the controller creates for each VpcClaim.
 */
export interface VpcClassVpc {
  /**
   * The Services outside the team's Vpc that its pods can use, such as cluster DNS. The default is spec.clusterServices of the NetworkConfig.
   */
  readonly clusterServices?: readonly ServiceName[];
  /**
   * The private address ranges that pods may reach when their traffic leaves with a node's address. The field applies to Vpcs without nodeAttachment, whose pods otherwise reach only public addresses. Nodes, Services, other Vpcs and cloud metadata services stay blocked, even if a listed range contains them.
   */
  readonly allowedPrivateCidrs?: readonly string[];
  /**
   * The maximum number of simultaneous connections that one node forwards for the Vpc. The limit applies separately to outgoing connections, and to incoming connections to the Services in exposedServices and sharedServices. The default is 16384, or no limit in a Vpc with nodeAttachment.
   */
  readonly connectionsPerNode?: number;
}

/**
 * Settings for every Subnet that the controller creates for a VpcClaim.
 */
export interface VpcClassSubnet {
  /**
   * The maximum bandwidth of each pod in the Subnet, which no QoSPolicy can exceed, and whether QoSPolicies may set DSCP marks. Default: {"marking":"Allowed"}.
   */
  readonly qos: SubnetQoS;
  /**
   * The Subnet's DHCPv4 and DHCPv6 server, for virtual machines and for pods that run a DHCP client. Default: {"mode":"Disabled","leaseSeconds":3600}.
   */
  readonly dhcp: SubnetDhcp;
  /**
   * Which workloads keep their addresses while their pod does not exist. A StatefulSet's pod keeps its addresses until you delete the StatefulSet, or until scaling down removes that pod. A stopped virtual machine keeps its addresses until you delete the machine. Default: "Never".
   */
  readonly retain: 'Never' | 'StatefulSets' | 'VirtualMachines' | 'StatefulSetsAndVirtualMachines';
  /**
   * The MTU of the pods' interfaces. The default is the MTU between the nodes, minus the tunnel's overhead.
   */
  readonly mtu?: number;
  /**
   * Quotas of this Subnet.
   */
  readonly limits?: SubnetLimits;
}

/**
 * Settings for the NAT gateway that the controller creates for each VpcClaim. If omitted, VpcClaims get no Gateway.
 */
export interface VpcClassGateway {
  /**
   * How each VpcClaim's Gateway connects to the outside.
   */
  readonly external: VpcClassExternal;
  /**
   * Which nodes may run the Gateway. A node must also be Ready and connected to the Gateway's physical network, and its NodeNetwork must not deny Gateways. Default: {"replicas":2}.
   */
  readonly placement: GatewayPlacement;
  /**
   * Rate limits for traffic to and from external networks. The default is no limit.
   */
  readonly qos?: OutsideQoS;
}

/**
 * How each VpcClaim's Gateway connects to the outside.
 */
export interface VpcClassExternal {
  /**
   * The External Subnet for new Gateways. Changing it does not move existing Gateways.
   */
  readonly subnet?: string;
  /**
   * If true, traffic leaves with the address of the Gateway's active node, so the Gateway needs no physical network. Set either this field or subnet.
   */
  readonly nodeAddress?: boolean;
}

/**
 * Which nodes may run the Gateway. A node must also be Ready and connected to the Gateway's physical network, and its NodeNetwork must not deny Gateways.
 */
export interface GatewayPlacement {
  /**
   * Selects the candidate nodes by their labels. The default is all nodes.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The number of nodes that run the Gateway. One of them is active, and the others are standbys. Default: 2.
   */
  readonly replicas: number;
  /**
   * The nodes to use if possible, in order of preference.
   */
  readonly preferredNodes?: readonly string[];
  /**
   * With Always, the Gateway moves to a more preferred node as soon as that node is available. With Never, the Gateway stays on its current node until that node fails, is cordoned or may no longer run it. The default is Always.
   */
  readonly failback?: 'Always' | 'Never';
}

/**
 * Rate limits for traffic to and from external networks. The default is no limit.
 */
export interface OutsideQoS {
  /**
   * The rate limit for incoming traffic from external networks.
   */
  readonly ingress?: OutsideRateLimit;
  /**
   * The rate limit for outgoing traffic to external networks.
   */
  readonly egress?: OutsideRateLimit;
}

/**
 * The rate limit for incoming traffic from external networks.
 */
export interface OutsideRateLimit {
  /**
   * The maximum rate, in bits per second.
   */
  readonly rate: string;
  /**
   * The number of bits that may pass in one burst. The default is the amount that the rate allows in half a second.
   */
  readonly burst?: string;
}

/**
 * Permissions for teams to send and receive traffic through the nodes. If omitted, teams have none of these permissions. Removing a permission takes effect at once.
 */
export interface VpcClassGrants {
  /**
   * Lets a VpcClaim's pods reach the outside with their node's address, by setting egress: Nodes in a Subnet.
   */
  readonly nodeEgress?: boolean;
  /**
   * Lets a claim expose Services of its namespace at their NodePorts.
   */
  readonly exposedServices?: boolean;
  /**
   * Lets a VpcClaim open Services of its namespace to selected pods of the default Vpc, such as an ingress controller.
   */
  readonly sharedServices?: VpcClassSharedServices;
}

/**
 * Lets a VpcClaim open Services of its namespace to selected pods of the default Vpc, such as an ingress controller.
 */
export interface VpcClassSharedServices {
  /**
   * The namespaces whose pods in the default Vpc may connect.
   */
  readonly namespaceSelector: LabelSelector;
}

/**
 * The observed state, written by the controller.
 */
export interface VpcClassStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The number of VpcClaims that have received a network from this class.
   */
  readonly claims?: number;
  /**
   * The ranges of recently deleted VpcClaims. The controller reuses them only when no other range is free.
   */
  readonly released?: readonly string[];
}

/**
 * The desired state, written by the team.
 */
export interface VpcClaimSpec {
  /**
   * The Subnets to create for this VpcClaim. The default is one Subnet named pods, which selects all pods of the namespace, and reaches the outside in the way that the VpcClass provides.
   */
  readonly subnets?: readonly VpcClaimSubnet[];
  /**
   * Static routes whose next hop is a pod or virtual machine that forwards traffic, such as a VPN gateway.
   */
  readonly routes?: readonly VpcClaimRoute[];
  /**
   * The VpcClaims whose networks to connect to this one. A connection works only while both VpcClaims list each other in peers.
   */
  readonly peers?: readonly VpcClaimPeer[];
  /**
   * The ranges and addresses that the controller has allocated to this VpcClaim. They are in the spec so that backups include them. If you write values here yourself, the controller treats them as a request for these ranges and addresses.
   */
  readonly allocated?: VpcClaimAllocated;
  /**
   * The Services of this namespace that external clients can reach at their NodePorts. The VpcClass must permit this in grants.exposedServices.
   */
  readonly exposedServices?: readonly string[];
  /**
   * The Services of this namespace that selected pods of the default Vpc, such as an ingress controller, can reach. The VpcClass selects these clients in grants.sharedServices.
   */
  readonly sharedServices?: readonly string[];
}

/**
 * One Subnet of a VpcClaim.
 */
export interface VpcClaimSubnet {
  /**
   * A short name for the Subnet. The Subnet object is named NAMESPACE--CLAIM--NAME, from the VpcClaim's namespace, the VpcClaim's name and this name.
   */
  readonly name: string;
  /**
   * Selects the pods whose eth0 gets an address of this Subnet. If omitted, a pod uses the Subnet only if an IP object or a NetworkAttachment names the Subnet.
   */
  readonly podSelector?: LabelSelector;
  /**
   * If several Subnets select a pod, the pod gets the Subnet with the smallest priority. The default is 500.
   */
  readonly priority?: number;
  /**
   * The prefix length of the automatically assigned IPv4 range, which can grow later. The default comes from the VpcClass.
   */
  readonly prefixLength?: number;
  /**
   * Ranges that you choose yourself, inside ownRanges of the VpcClass and at most one of each address family. If omitted, ranges are assigned automatically.
   */
  readonly cidrs?: readonly string[];
  /**
   * How the Subnet's pods reach the outside. With Gateway, they use the VpcClaim's NAT gateway. With Nodes, they use their own node's address, which the VpcClass must permit in grants.nodeEgress. With None, they can't reach the outside and can't have floating IPs. If omitted, only pods with a floating IP reach the outside, except that pods leave through their node if the VpcClass has a sharedVpc.
   */
  readonly egress?: 'Gateway' | 'Nodes' | 'None';
  /**
   * The VpcClaim's other Subnets that may open connections into this Subnet. By default, all Subnets of the VpcClaim may.
   */
  readonly allowFrom?: readonly string[];
}

/**
 * A route of a VpcClaim.
 */
export interface VpcClaimRoute {
  /**
   * The name of the route.
   */
  readonly name: string;
  /**
   * The destination range of the route.
   */
  readonly destination: string;
  /**
   * The addresses of the pods or virtual machines that forward the route's packets.
   */
  readonly nextHops: readonly string[];
}

/**
 * Another VpcClaim.
 */
export interface VpcClaimPeer {
  /**
   * The namespace of the other VpcClaim.
   */
  readonly namespace: string;
  /**
   * The name of the other VpcClaim.
   */
  readonly name: string;
  /**
   * The metadata.uid of the other VpcClaim. If omitted, the controller records the uid when it first sees a VpcClaim with this name, so that a later VpcClaim with the same name does not inherit the peering.
   */
  readonly uid?: string;
}

/**
 * The ranges and addresses that the controller has allocated to this VpcClaim. They are in the spec so that backups include them. If you write values here yourself, the controller treats them as a request for these ranges and addresses.
 */
export interface VpcClaimAllocated {
  /**
   * The address ranges that are allocated to each Subnet of the VpcClaim.
   */
  readonly subnets?: readonly VpcClaimRanges[];
  /**
   * The external addresses of the VpcClaim's Gateway. If the Gateway is created again, as after a restore, it gets these addresses if they are free.
   */
  readonly addresses?: readonly string[];
  /**
   * The VpcClaims with which this VpcClaim has agreed to peer, each with its uid.
   */
  readonly peers?: readonly VpcClaimPeer[];
}

/**
 * The ranges of one Subnet of a VpcClaim.
 */
export interface VpcClaimRanges {
  /**
   * The Subnet's short name, as in spec.subnets.
   */
  readonly name: string;
  /**
   * The Subnet's ranges, at most one for IPv4 and one for IPv6.
   */
  readonly cidrs: readonly string[];
  /**
   * The address of the pods' default gateway in each range. The default is the first address of the range.
   */
  readonly gateways?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface VpcClaimStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The VpcClaims with which this VpcClaim has agreed to peer, each with its uid. This is a copy of spec.allocated.peers, because kubectl replace would erase that field.
   */
  readonly peers?: readonly VpcClaimPeer[];
  /**
   * The VpcClass that provides the ranges and limits for this VpcClaim.
   */
  readonly class?: string;
  /**
   * The name of the Vpc that contains this VpcClaim's Subnets.
   */
  readonly vpc?: string;
  /**
   * The number of Subnets that the namespace has claimed, and its quota of Subnets, as kubectl get shows them.
   */
  readonly subnetsUsed?: string;
  /**
   * A summary of the VpcClaim's address ranges for kubectl get: the first range, and how many more there are.
   */
  readonly ranges?: string;
  /**
   * The Subnets that the controller has created for this VpcClaim.
   */
  readonly subnets?: readonly VpcClaimSubnetStatus[];
  /**
   * The External Subnet from which the team can request floating IPs.
   */
  readonly externalSubnet?: string;
  /**
   * The source addresses that external hosts see when the VpcClaim's pods connect to them.
   */
  readonly addresses?: readonly string[];
  /**
   * The quotas for each namespace. Lowering a quota does not remove what a namespace already has.
   */
  readonly limits?: VpcClassLimits;
  /**
   * The last version of the spec that the controller accepted. If the controller rejects a later edit, this version stays in effect.
   */
  readonly granted?: VpcClaimGrant;
}

/**
 * One Subnet of the claim.
 */
export interface VpcClaimSubnetStatus {
  /**
   * The Subnet's short name, as in spec.subnets.
   */
  readonly name: string;
  /**
   * The full name of the Subnet object. Use this name in IP objects and NetworkAttachments.
   */
  readonly subnet: string;
  /**
   * The Subnet's address ranges.
   */
  readonly cidrs: readonly string[];
  /**
   * The addresses of the pods' default gateway in this Subnet.
   */
  readonly gateways?: readonly string[];
  /**
   * How many addresses of one family there are, as decimal text.
   */
  readonly ipv4?: AddressUsage;
  /**
   * How many addresses of one family there are, as decimal text.
   */
  readonly ipv6?: AddressUsage;
}

/**
 * The last version of the spec that the controller accepted. If the controller rejects a later edit, this version stays in effect.
 */
export interface VpcClaimGrant {
  /**
   * The VpcClass that provides the ranges and limits for this VpcClaim.
   */
  readonly class: string;
  /**
   * The address ranges that are allocated to each Subnet of the VpcClaim.
   */
  readonly ranges: readonly VpcClaimRanges[];
  /**
   * The Subnets to create for this VpcClaim. The default is one Subnet named pods, which selects all pods of the namespace, and reaches the outside in the way that the VpcClass provides.
   */
  readonly subnets?: readonly VpcClaimSubnet[];
  /**
   * Static routes whose next hop is a pod or virtual machine that forwards traffic, such as a VPN gateway.
   */
  readonly routes?: readonly VpcClaimRoute[];
  /**
   * The VpcClaims whose networks to connect to this one. A connection works only while both VpcClaims list each other in peers.
   */
  readonly peers?: readonly VpcClaimPeer[];
  /**
   * The Services of this namespace that external clients can reach at their NodePorts. The VpcClass must permit this in grants.exposedServices.
   */
  readonly exposedServices?: readonly string[];
  /**
   * The Services of this namespace that selected pods of the default Vpc, such as an ingress controller, can reach. The VpcClass selects these clients in grants.sharedServices.
   */
  readonly sharedServices?: readonly string[];
}

/**
 * The desired state, written by the user, or by the controller for its own objects.
 */
export interface IPSpec {
  /**
   * The Subnet that the addresses come from.
   */
  readonly subnet: string;
  /**
   * The name of the interface in the pod. Default: "eth0".
   */
  readonly interface: string;
  /**
   * Makes this a floating IP, an address of an External Subnet that leads to the target pod. A Gateway performs one-to-one NAT between the floating IP and the pod's own address.
   */
  readonly floating?: boolean;
  /**
   * Makes this a virtual IP, which keepalived or a similar program moves between pods or virtual machines; the Subnet must permit that in spec.virtualIPs.
   */
  readonly virtual?: IPVirtual;
  /**
   * The addresses, at most one of each family. If you omit a family that the Subnet has, a free address of that family is allocated.
   */
  readonly addresses?: readonly string[];
  /**
   * The interface's MAC address. If omitted, the controller chooses one. You can change this field later only if the target is a virtual machine.
   */
  readonly mac?: string;
  /**
   * The pod or virtual machine that gets the addresses. If omitted, they stay reserved.
   */
  readonly target?: IPTarget;
  /**
   * What happens after the pod is deleted: Retain keeps this object for the next pod of that name, Delete deletes it. Default: "Retain".
   */
  readonly reclaimPolicy: 'Retain' | 'Delete';
  /**
   * The node of the pod; only the controller writes it.
   */
  readonly node?: string;
  /**
   * The settings that this interface got from a NetworkAttachment. Only the controller writes this field.
   */
  readonly attachment?: IPAttachment;
  /**
   * Rate limits for the external traffic of a floating IP. The default is no limit.
   */
  readonly qos?: OutsideQoS;
}

/**
 * Makes this a virtual IP, which keepalived or a similar program moves between pods or virtual machines; the Subnet must permit that in spec.virtualIPs.
 */
export interface IPVirtual {
  /**
   * The pods of this namespace that may take the addresses, on their interfaces in this Subnet; {} selects all.
   */
  readonly podSelector: LabelSelector;
}

/**
 * The pod or virtual machine that gets the addresses. If omitted, they stay reserved.
 */
export interface IPTarget {
  /**
   * The kind of object that gets the addresses. The kind IP makes a floating IP lead to a virtual IP, which is itself an IP object. Only the controller may use the kinds Service, Gateway and Subnet.
   */
  readonly kind: 'Pod' | 'VirtualMachine' | 'Service' | 'Gateway' | 'Subnet' | 'IP';
  /**
   * The name of the target, in the namespace of this IP object. The target need not exist yet.
   */
  readonly name: string;
  /**
   * The uid of the target. Only the controller writes this field.
   */
  readonly uid?: string;
}

/**
 * The settings that this interface got from a NetworkAttachment. Only the controller writes this field.
 */
export interface IPAttachment {
  /**
   * The NetworkAttachment that gives the pod the interface, or that chooses the device of eth0.
   */
  readonly name?: string;
  /**
   * The additional interfaces that Subnetes creates together with the pod's eth0. Only the IP object of eth0 has this field.
   */
  readonly interfaces?: readonly string[];
  /**
   * Destinations that the pod reaches through this interface.
   */
  readonly routes?: readonly PodRoute[];
  /**
   * The device that backs the pod's interface, if it is not the usual veth pair.
   */
  readonly device?: PodDevice;
}

/**
 * One route.
 */
export interface PodRoute {
  /**
   * The destination, for example 10.20.0.0/16. With 0.0.0.0/0 or ::/0, the pod's default route uses this interface instead of eth0.
   */
  readonly destination: string;
  /**
   * The next hop, an address of the Subnet. The default is the Subnet's router.
   */
  readonly nextHop?: string;
}

/**
 * The device that backs the pod's interface, if it is not the usual veth pair.
 */
export interface PodDevice {
  /**
   * Uses an SR-IOV virtual function as the interface. The value is the name of the device plugin's resource that a container of the pod requests, for example vendor.com/vf.
   */
  readonly resource?: string;
  /**
   * A vhost-user socket for a program that has its own network stack, as DPDK applications do.
   */
  readonly vhostUser?: PodVhostUser;
}

/**
 * A vhost-user socket for a program that has its own network stack, as DPDK applications do.
 */
export interface PodVhostUser {
  /**
   * The emptyDir volume of the pod in which the program creates the socket, named after the interface, for example net1.sock.
   */
  readonly volume: string;
}

/**
 * The observed state, written by the controller.
 */
export interface IPStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The IPv4 address.
   */
  readonly ipv4?: string;
  /**
   * The IPv6 address.
   */
  readonly ipv6?: string;
  /**
   * The MAC address.
   */
  readonly mac?: string;
  /**
   * The MTU of the interface.
   */
  readonly mtu?: number;
  /**
   * The node of the pod that holds the addresses now.
   */
  readonly node?: string;
  /**
   * The uid of the pod that holds the addresses now.
   */
  readonly uid?: string;
  /**
   * The pod that runs the virtual machine; absent for other targets.
   */
  readonly pod?: string;
  /**
   * The destination of the virtual machine's live migration. The field is absent while no migration runs.
   */
  readonly migration?: IPMigration;
  /**
   * The name of the OVN logical switch port, which is also the iface-id in Open vSwitch.
   */
  readonly port?: string;
  /**
   * For a floating IP or a LoadBalancer address, the Gateway that receives the address's traffic. In the IP object of a pod that has a floating IP, the Gateway through which the pod's replies leave.
   */
  readonly gateway?: string;
  /**
   * For a floating IP, the Vpc of the target pod.
   */
  readonly vpc?: string;
  /**
   * For a virtual IP, the pod that most recently claimed each address by ARP or neighbour discovery. An address that no selected pod holds is not listed.
   */
  readonly holders?: readonly IPHolder[];
  /**
   * The node of the target pod, if that node performs the NAT for this floating IP instead of the Gateway's active node.
   */
  readonly translatedOn?: string;
  /**
   * The Egress objects that apply to outgoing traffic from this address, in order of precedence. At most 64 are listed.
   */
  readonly egresses?: readonly string[];
  /**
   * The pod's own addresses to which the Gateway translates this floating address.
   */
  readonly translatedTo?: readonly string[];
  /**
   * The settings that this interface got from a NetworkAttachment. Only the controller writes this field.
   */
  readonly attachment?: IPAttachment;
}

/**
 * The destination of the virtual machine's live migration. The field is absent while no migration runs.
 */
export interface IPMigration {
  /**
   * The node to which the virtual machine is migrating.
   */
  readonly node: string;
  /**
   * The pod that will run the virtual machine after the migration.
   */
  readonly pod: string;
}

/**
 * The holder of one address.
 */
export interface IPHolder {
  /**
   * One address of the virtual IP.
   */
  readonly address: string;
  /**
   * The pod that holds the address, or the pod of the virtual machine that holds it.
   */
  readonly pod: string;
  /**
   * The node of the pod that holds the address.
   */
  readonly node: string;
}

/**
 * The desired state, written by the network admin.
 */
export interface GatewaySpec {
  /**
   * The Vpc whose traffic leaves through this Gateway.
   */
  readonly vpc: string;
  /**
   * If a Subnet names several Gateways, its traffic uses the ready Gateway with the smallest priority. Gateways with the same priority share the traffic. Default: 500.
   */
  readonly priority: number;
  /**
   * How the Gateway connects to the outside: through a physical network on which it has its own addresses, or with its active node's address.
   */
  readonly external: GatewayExternal;
  /**
   * Which node translates floating IPs. With Centralized, the Gateway's active node does. With Distributed, the pod's node does, if that node has a dedicated NIC in the physical network and the pod is not an endpoint of a Service on this Gateway. Default: "Centralized".
   */
  readonly floatingAddresses: 'Centralized' | 'Distributed';
  /**
   * Which nodes may run the Gateway. A node must also be Ready and connected to the Gateway's physical network, and its NodeNetwork must not deny Gateways. Default: {"replicas":2}.
   */
  readonly placement: GatewayPlacement;
  /**
   * Rate limits for the total traffic through the Gateway, including its floating IPs and Services. The default is no limit.
   */
  readonly qos?: OutsideQoS;
}

/**
 * How the Gateway connects to the outside: through a physical network on which it has its own addresses, or with its active node's address.
 */
export interface GatewayExternal {
  /**
   * The External Subnet from which the Gateway gets its addresses.
   */
  readonly subnet?: string;
  /**
   * The Gateway's external addresses. The first IPv4 address and the first IPv6 address belong to the Gateway's own interface, and are the default for SNAT. If you omit an address family that the External Subnet has, Subnetes allocates an address of that family.
   */
  readonly addresses?: readonly string[];
  /**
   * The physical routers that share the outgoing traffic. The default is spec.gateways of the External Subnet.
   */
  readonly nextHops?: readonly string[];
  /**
   * Whether the Gateway monitors the physical routers with BFD, and avoids a router that does not answer. Configure each router with a BFD session to the Gateway's first address. Default: "Disabled".
   */
  readonly bfd: 'Enabled' | 'Disabled';
  /**
   * If true, traffic leaves with the address of the Gateway's active node, so the Gateway needs no physical network. Set either this field or subnet.
   */
  readonly nodeAddress?: boolean;
}

/**
 * The observed state, written by the controller.
 */
export interface GatewayStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The Gateway's external addresses, beginning with the default addresses for SNAT. With external.nodeAddress, these are the InternalIPs of the active node.
   */
  readonly addresses?: readonly string[];
  /**
   * The node that carries the traffic now.
   */
  readonly activeNode?: string;
  /**
   * An internal number that identifies the connection between the Gateway and its Vpc's router in OVN. Subnetes derives that connection's IP addresses from the number, which never changes.
   */
  readonly link?: number;
  /**
   * The number of standby nodes.
   */
  readonly standby?: number;
  /**
   * How many Subnets send their outgoing traffic through this Gateway.
   */
  readonly subnets?: number;
  /**
   * The Gateway's active and standby nodes, and the selected nodes that are unable to run the Gateway.
   */
  readonly nodes?: readonly GatewayNode[];
}

/**
 * The state of one node.
 */
export interface GatewayNode {
  /**
   * The name of the node.
   */
  readonly name: string;
  /**
   * An Active node carries the Gateway's traffic, a Standby node is ready to take over, and a Down node is unable to carry the traffic.
   */
  readonly state: 'Active' | 'Standby' | 'Down';
  /**
   * Why the node cannot carry the traffic.
   */
  readonly reason?: string;
}

/**
 * The desired state, written by the network admin.
 */
export interface EgressSpec {
  /**
   * Selects namespaces; an empty selector selects all.
   */
  readonly namespaceSelector: LabelSelector;
  /**
   * Selects pods in these namespaces. The default is all pods.
   */
  readonly podSelector?: LabelSelector;
  /**
   * The order among Egresses that select the same pod: the smallest number wins. Default: 500.
   */
  readonly priority: number;
  /**
   * The destinations that this Egress applies to. The default is every destination outside the Vpc.
   */
  readonly destinations?: readonly string[];
  /**
   * The Gateways through which the pods leave. They must all belong to one Vpc, and the Egress applies only to pods of that Vpc. Traffic is spread over those ready Gateways that have the smallest spec.priority.
   */
  readonly gateways: readonly string[];
  /**
   * Whether the Gateway replaces the pods' source address with its own address. With Disabled, packets keep the pod's address, and external hosts can connect to that address. Default: "Enabled".
   */
  readonly snat: 'Enabled' | 'Disabled';
  /**
   * A LoadBalancer Service whose external addresses the pods use as their source addresses, even after these addresses change. One of the Egress's Gateways must serve the Service.
   */
  readonly snatService?: ServiceName;
  /**
   * The source addresses, at most one per family, from external.addresses of the Gateways. The default is the first address of each Gateway.
   */
  readonly snatAddresses?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface EgressStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The Vpc of the Egress's Gateways and pods. The field is absent until a Gateway has carried the Egress's traffic for the first time.
   */
  readonly vpc?: string;
  /**
   * The Gateways that carry the traffic now.
   */
  readonly gateways?: readonly string[];
  /**
   * The source addresses that external hosts see for the selected pods.
   */
  readonly addresses?: readonly string[];
  /**
   * The number of selected pods.
   */
  readonly pods?: EgressPods;
}

/**
 * The number of selected pods.
 */
export interface EgressPods {
  /**
   * The number of running pods in the Vpc that this Egress selects.
   */
  readonly selected?: number;
  /**
   * The number of selected pods for which another setting overrides this Egress, such as an Egress with a smaller priority.
   */
  readonly shadowed?: number;
}

/**
 * The desired state, written by the user.
 */
export interface NetworkAttachmentSpec {
  /**
   * Selects the pods of this namespace that get the interface. {} selects all pods.
   */
  readonly podSelector: LabelSelector;
  /**
   * The name of the additional interface in the pod, for example net1. If you write eth0, the pod gets no additional interface, and spec.device applies to its primary interface instead.
   */
  readonly interface: string;
  /**
   * The Subnet of the additional interface, in any Vpc. The Subnet's allowedNamespaces must include this namespace.
   */
  readonly subnet?: string;
  /**
   * If several NetworkAttachments give a pod an interface with the same name, the one with the smallest priority applies. Default: 500.
   */
  readonly priority: number;
  /**
   * When a pod gets the interface. With WithPod, every selected pod gets it at its start. With OnRequest, a pod must request it through Multus, and the controller creates a NetworkAttachmentDefinition with this object's name for that purpose. Default: "WithPod".
   */
  readonly provision: 'WithPod' | 'OnRequest';
  /**
   * Destinations that the pod reaches through this interface, besides its Subnet.
   */
  readonly routes?: readonly PodRoute[];
  /**
   * Services that should lead to the pods' addresses on this interface, instead of on eth0. The Services must be in this namespace and have no selector, because the controller writes their EndpointSlices.
   */
  readonly services?: readonly string[];
  /**
   * The type of device behind the interface. The default is a virtual Ethernet pair.
   */
  readonly device?: PodDevice;
}

/**
 * The observed state, written by the controller.
 */
export interface NetworkAttachmentStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * When the controller noticed the last edit of the spec. Subnetes uses this time to find pods that started just before the edit, and so missed it.
   */
  readonly editedAt?: string;
  /**
   * How many pods podSelector selects.
   */
  readonly pods?: NetworkAttachmentPods;
}

/**
 * How many pods podSelector selects.
 */
export interface NetworkAttachmentPods {
  /**
   * The number of pods that have the interface.
   */
  readonly attached?: number;
  /**
   * The number of running pods that lack the interface, because they started before this NetworkAttachment existed. Recreate these pods to add the interface.
   */
  readonly pending?: number;
  /**
   * The number of selected pods that get an interface of this name from another NetworkAttachment instead.
   */
  readonly shadowed?: number;
}

/**
 * The desired state, written by the user; limits apply to each pod separately, and a pod never exceeds its Subnet's limit.
 */
export interface QoSPolicySpec {
  /**
   * Selects the pods of this namespace to which the limits apply. {} selects all pods.
   */
  readonly podSelector: LabelSelector;
  /**
   * The order among the policies that select one pod: the smaller number wins. Default: 500.
   */
  readonly priority: number;
  /**
   * The limit for received traffic that no rule matches.
   */
  readonly ingress?: QoSPolicyIngress;
  /**
   * The limit and the DSCP mark for sent traffic that no rule matches.
   */
  readonly egress?: QoSPolicyEgress;
  /**
   * Separate limits and DSCP marks for parts of the traffic. The first matching rule applies to a packet. Traffic that matches a rule does not count towards the limits in spec.ingress and spec.egress.
   */
  readonly rules?: readonly QoSPolicyRule[];
}

/**
 * The limit for received traffic that no rule matches.
 */
export interface QoSPolicyIngress {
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
 * The limit and the DSCP mark for sent traffic that no rule matches.
 */
export interface QoSPolicyEgress {
  /**
   * The rate in bits per second, for example 20M.
   */
  readonly rate?: string;
  /**
   * The number of bits that may pass in one burst. The default is the amount that the rate allows in half a second.
   */
  readonly burst?: string;
  /**
   * The DSCP value that packets get.
   */
  readonly dscp?: number;
}

/**
 * One rule: a packet must match both cidrs and ports, where given.
 */
export interface QoSPolicyRule {
  /**
   * The rule's name in this list.
   */
  readonly name: string;
  /**
   * The direction of the packets, seen from the pod: Ingress is what it receives.
   */
  readonly direction: 'Ingress' | 'Egress';
  /**
   * The remote address ranges that the rule matches. The default is all addresses.
   */
  readonly cidrs?: readonly string[];
  /**
   * The destination ports. The default is every protocol and port.
   */
  readonly ports?: readonly PortRange[];
  /**
   * The rate in bits per second, for example 20M.
   */
  readonly rate?: string;
  /**
   * The number of bits that may pass in one burst. The default is the amount that the rate allows in half a second.
   */
  readonly burst?: string;
  /**
   * Exempts the matching traffic from this QoSPolicy's limits. A limit in the Subnet's spec.qos still applies.
   */
  readonly unlimited?: boolean;
  /**
   * The DSCP value to set in matching packets. It is allowed only with the direction Egress.
   */
  readonly dscp?: number;
}

/**
 * The observed state, written by the controller.
 */
export interface QoSPolicyStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Counts of the pods that this QoSPolicy selects.
   */
  readonly pods?: QoSPolicyPods;
}

/**
 * Counts of the pods that this QoSPolicy selects.
 */
export interface QoSPolicyPods {
  /**
   * The number of pods that this QoSPolicy selects.
   */
  readonly selected?: number;
  /**
   * The number of selected pods to which another QoSPolicy with the same priority applies instead.
   */
  readonly shadowed?: number;
}

/**
 * The desired state, written by the user.
 */
export interface SecurityGroupSpec {
  /**
   * Selects the pods of this namespace that are members of the group. An empty selector selects all pods. If omitted, no pod is selected by its labels.
   */
  readonly podSelector?: LabelSelector;
  /**
   * The interfaces of the selected pods that are members. The default is eth0.
   */
  readonly interfaces?: readonly string[];
  /**
   * Adds interfaces to the group by the labels of their IP objects in this namespace, which is useful for virtual machines. If omitted, no interface is added in this way.
   */
  readonly ipSelector?: LabelSelector;
  /**
   * The connections that the group's members accept. If omitted, the group allows no incoming connections.
   */
  readonly ingress?: readonly SecurityGroupRule[];
  /**
   * The connections that the group's members may open. An empty list allows none. If omitted, the group does not restrict outgoing connections.
   */
  readonly egress?: readonly SecurityGroupRule[];
}

/**
 * Traffic that is allowed: from or to any of the peers, on any of the ports.
 */
export interface SecurityGroupRule {
  /**
   * The name of the rule, for example web.
   */
  readonly name: string;
  /**
   * The allowed sources of an ingress rule, or the allowed destinations of an egress rule. If omitted, the rule allows all.
   */
  readonly peers?: readonly SecurityGroupPeer[];
  /**
   * The protocols and destination ports. The default is all traffic.
   */
  readonly ports?: readonly SecurityGroupPort[];
}

/**
 * The members of a SecurityGroup, or a range.
 */
export interface SecurityGroupPeer {
  /**
   * The name of a SecurityGroup. The rule matches those members of that group that are in the same Vpc or in a peered Vpc.
   */
  readonly group?: string;
  /**
   * The namespace of the peer's SecurityGroup. The default is this object's namespace.
   */
  readonly namespace?: string;
  /**
   * A range, for example 192.0.2.0/24.
   */
  readonly cidr?: string;
}

/**
 * Ports of one protocol.
 */
export interface SecurityGroupPort {
  /**
   * The protocol. ICMP also covers ICMPv6.
   */
  readonly protocol: 'TCP' | 'UDP' | 'SCTP' | 'ICMP';
  /**
   * The destination port, or the first of a range. The default is all ports of the protocol.
   */
  readonly port?: number;
  /**
   * The last destination port of a range.
   */
  readonly endPort?: number;
}

/**
 * The observed state, written by the controller.
 */
export interface SecurityGroupStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The number of interfaces in the group.
   */
  readonly members?: number;
}

/**
 * The desired state, written by the user.
 */
export interface MirrorSessionSpec {
  /**
   * Selects the pods of this namespace whose traffic is copied. {} selects all pods.
   */
  readonly podSelector: LabelSelector;
  /**
   * Which packets are copied. Ingress means the packets that the pods receive, and Egress the packets that they send. Default: "Both".
   */
  readonly direction: 'Ingress' | 'Egress' | 'Both';
  /**
   * The destination of the copied packets. Set exactly one of its fields.
   */
  readonly sink: MirrorSessionSink;
  /**
   * How long the session runs, in seconds after status.startedAt. You can change the value while the session runs, and after it has expired. Default: 3600.
   */
  readonly expiresAfterSeconds: number;
}

/**
 * The destination of the copied packets. Set exactly one of its fields.
 */
export interface MirrorSessionSink {
  /**
   * Sends the copies to an interface on each pod's node, where you can capture them with tcpdump. The NetworkConfig must permit this in spec.mirroring.nodeInterfaces.
   */
  readonly nodeInterface?: MirrorSessionNodeInterface;
  /**
   * Sends the copies to a pod of this namespace.
   */
  readonly pod?: MirrorSessionPod;
  /**
   * Sends the copies to a collector through a GRE tunnel. The NetworkConfig must permit the collector's address in spec.mirroring.collectors.
   */
  readonly gre?: MirrorSessionGre;
  /**
   * Sends the copies to a collector by ERSPAN. The NetworkConfig must permit the collector's address in spec.mirroring.collectors.
   */
  readonly erspan?: MirrorSessionErspan;
}

/**
 * Sends the copies to an interface on each pod's node, where you can capture them with tcpdump. The NetworkConfig must permit this in spec.mirroring.nodeInterfaces.
 */
export interface MirrorSessionNodeInterface {
  /**
   * The name of the interface, which no other MirrorSession may use. Default: "mirror0".
   */
  readonly name: string;
}

/**
 * Sends the copies to a pod of this namespace.
 */
export interface MirrorSessionPod {
  /**
   * The pod's name.
   */
  readonly name: string;
}

/**
 * Sends the copies to a collector through a GRE tunnel. The NetworkConfig must permit the collector's address in spec.mirroring.collectors.
 */
export interface MirrorSessionGre {
  /**
   * The collector's address.
   */
  readonly remote: string;
  /**
   * The GRE key. Default: 0.
   */
  readonly key: number;
}

/**
 * Sends the copies to a collector by ERSPAN. The NetworkConfig must permit the collector's address in spec.mirroring.collectors.
 */
export interface MirrorSessionErspan {
  /**
   * The collector's address.
   */
  readonly remote: string;
  /**
   * The ERSPAN session ID that the collector sees. MirrorSessions that send to the same collector need different IDs. Default: 1.
   */
  readonly index: number;
}

/**
 * The observed state, written by the controller.
 */
export interface MirrorSessionStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * When the MirrorSession began.
   */
  readonly startedAt?: string;
  /**
   * When the MirrorSession ends.
   */
  readonly expiresAt?: string;
  /**
   * The number of pods whose traffic is copied.
   */
  readonly pods?: number;
  /**
   * The nodes on which the mirrored pods run, at most 16.
   */
  readonly nodes?: readonly string[];
  /**
   * The number of nodes on which the mirrored pods run.
   */
  readonly nodeCount?: number;
  /**
   * The destination of the copies, in readable form.
   */
  readonly sink?: string;
  /**
   * The mechanism that copies the packets. The field is absent while nothing is copied.
   */
  readonly mechanism?: 'OpenVSwitch';
  /**
   * The VXLAN tunnel through which other nodes send copies to the node of the receiving pod.
   */
  readonly relay?: MirrorSessionRelay;
}

/**
 * The VXLAN tunnel through which other nodes send copies to the node of the receiving pod.
 */
export interface MirrorSessionRelay {
  /**
   * The node of the pod that receives the copies.
   */
  readonly node: string;
  /**
   * The tunnel address of the node that receives the copies.
   */
  readonly address?: string;
  /**
   * The VXLAN network identifier of the copies.
   */
  readonly key: number;
}

/**
 * The desired state, written by the network admin.
 */
export interface LoadBalancerIPPoolSpec {
  /**
   * The External Subnet (physical network) from which Services get their addresses. The Service's Vpc needs a Gateway on this Subnet, which receives the traffic.
   */
  readonly subnet?: string;
  /**
   * The pool's ranges in CIDR notation. Every address in them may be assigned.
   */
  readonly cidrs?: readonly string[];
  /**
   * The pool's addresses, each written as a single address or as a range FIRST-LAST.
   */
  readonly ranges?: readonly string[];
  /**
   * Selects the Services that may get an address from this pool. The default is all Services.
   */
  readonly serviceSelector?: LabelSelector;
  /**
   * Selects the namespaces whose Services may get an address from this pool. The default is all namespaces.
   */
  readonly namespaceSelector?: LabelSelector;
  /**
   * Whether the pool serves only Services whose spec.loadBalancerClass is subnetes.io/pool. If omitted, it also serves Services without a class.
   */
  readonly requireLoadBalancerClass?: boolean;
  /**
   * Quotas for each namespace, in a pool that has cidrs or ranges. The default is no limit.
   */
  readonly limits?: LoadBalancerIPPoolLimits;
}

/**
 * Quotas for each namespace, in a pool that has cidrs or ranges. The default is no limit.
 */
export interface LoadBalancerIPPoolLimits {
  /**
   * How many Services of one namespace may have addresses from this pool. Services keep their addresses if you lower the limit.
   */
  readonly addressesPerNamespace?: number;
}

/**
 * The observed state, written by the controller.
 */
export interface LoadBalancerIPPoolStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * How many addresses of one family there are, as decimal text.
   */
  readonly ipv4?: AddressUsage;
  /**
   * How many addresses of one family there are, as decimal text.
   */
  readonly ipv6?: AddressUsage;
  /**
   * The ranges from which Services currently get addresses. If the controller rejects an edit of the spec, the previous ranges stay in effect.
   */
  readonly ranges?: readonly string[];
}

/**
 * The desired state, written by the network admin.
 */
export interface ProviderNetworkSpec {
  /**
   * Set this to true if your routers reach routed Gateways by static routes instead of BGP. These Gateways then become Ready although no BGPPeer announces them.
   */
  readonly staticRoutes?: boolean;
  /**
   * The NIC that connects each node to this network. A node uses the first entry that selects it. A node that no entry selects is not connected.
   */
  readonly uplinks: readonly ProviderNetworkUplink[];
  /**
   * The MTU of the network, in bytes. The default is the NIC's own MTU.
   */
  readonly mtu?: number;
}

/**
 * A NIC, and the nodes on which it is used.
 */
export interface ProviderNetworkUplink {
  /**
   * Selects the nodes that use this entry. The default is all nodes.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The node's NIC that is connected to the physical network.
   */
  readonly interface?: string;
  /**
   * If true, Gateways need no NIC or VLAN. The node forwards their packets with its own routing table, and a BGPPeer announces their addresses to your routers.
   */
  readonly routed?: boolean;
  /**
   * If true, the node keeps using this NIC and its addresses, and Gateways share the NIC with the node. Otherwise, Subnetes takes the NIC over for the physical network.
   */
  readonly shared?: boolean;
}

/**
 * The observed state, written by the controller.
 */
export interface ProviderNetworkStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * How many nodes are connected.
   */
  readonly nodes?: ProviderNetworkNodes;
  /**
   * The nodes that should be connected to the physical network, but are not.
   */
  readonly failing?: readonly ProviderNetworkFailure[];
}

/**
 * How many nodes are connected.
 */
export interface ProviderNetworkNodes {
  /**
   * The number of nodes that should be connected to the physical network.
   */
  readonly total?: number;
  /**
   * The number of nodes that are connected to the physical network.
   */
  readonly ready?: number;
}

/**
 * A node and why it is not connected.
 */
export interface ProviderNetworkFailure {
  /**
   * The name of the node.
   */
  readonly node: string;
  /**
   * Why the node is not connected, as its NodeNetwork reports in status.providerNetworks.
   */
  readonly reason?: string;
}

/**
 * The desired state, written by the network admin.
 */
export interface BGPPeerSpec {
  /**
   * Selects the nodes that open BGP sessions. The default is all nodes.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The AS number of the nodes. A node's NodeNetwork can override it with spec.bgp.localASN.
   */
  readonly localASN: number;
  /**
   * The routers with which each of the nodes has a session.
   */
  readonly routers: readonly BGPRouter[];
  /**
   * The key, in the Secret bgp-passwords in subnetes-system, that holds the sessions' TCP MD5 password. By default, the sessions have no password.
   */
  readonly passwordKey?: string;
  /**
   * Whether BFD watches the sessions, with the timers in spec.bfd of the NetworkConfig. Default: "Disabled".
   */
  readonly bfd: 'Enabled' | 'Disabled';
  /**
   * The time without a message after which a session ends, in seconds. Default: 30.
   */
  readonly holdSeconds: number;
  /**
   * The prefixes that the nodes announce. If several entries cover a prefix, the first entry sets its BGP attributes, such as communities.
   */
  readonly announce?: readonly BGPAnnouncement[];
  /**
   * The maximum number of routes of one address family that a session accepts. A session that exceeds it is closed for a minute. The default is 150000.
   */
  readonly maxLearnt?: number;
  /**
   * The nodes accept routes to exactly these networks, in addition to the routes that the field learn accepts. For example, 0.0.0.0/0 here accepts only the default route.
   */
  readonly learnExactly?: readonly string[];
  /**
   * The nodes accept BGP routes to destinations inside these networks, and use them for the pods' outgoing traffic. By default, the nodes accept no routes.
   */
  readonly learn?: readonly string[];
}

/**
 * One router, by exactly one of address, interface and defaultGateway.
 */
export interface BGPRouter {
  /**
   * The router's address. The session carries only routes of the same address family, IPv4 or IPv6.
   */
  readonly address?: string;
  /**
   * The node's NIC that is connected directly to the router (BGP unnumbered). The session carries both IPv4 and IPv6 routes.
   */
  readonly interface?: string;
  /**
   * Makes each node open a session with its own default gateway of this address family.
   */
  readonly defaultGateway?: 'IPv4' | 'IPv6';
  /**
   * The router's AS number. If it equals the node's AS number, the session is iBGP. If omitted, the router may have any AS number except the node's.
   */
  readonly asn?: number;
  /**
   * How many hops away the router may be (multihop BGP). If omitted, the router must be directly connected.
   */
  readonly maxHops?: number;
}

/**
 * What to announce, by exactly one of loadBalancerIPPool, subnet and cidr.
 */
export interface BGPAnnouncement {
  /**
   * Announces the addresses that Services have been assigned from this LoadBalancerIPPool.
   */
  readonly loadBalancerIPPool?: string;
  /**
   * Announces the address ranges of this Subnet.
   */
  readonly subnet?: string;
  /**
   * Announces the addresses in this range that another controller, such as MetalLB, has assigned to Services of type LoadBalancer.
   */
  readonly cidr?: string;
  /**
   * Each node also announces the addresses of its own pods in the Subnet.
   */
  readonly hostRoutes?: boolean;
  /**
   * The BGP communities that the nodes attach to the routes of this entry.
   */
  readonly communities?: readonly string[];
  /**
   * The BGP local preference of this entry's routes. It is sent only to iBGP routers.
   */
  readonly localPreference?: number;
  /**
   * How many extra times a node prepends its AS number to the AS path, which makes eBGP routers prefer other routes.
   */
  readonly prepend?: number;
}

/**
 * The observed state, written by the controller.
 */
export interface BGPPeerStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Text versions of some of the object's lists, for the columns of kubectl get. Programs should read the original list fields instead.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * How many nodes are selected.
   */
  readonly nodes?: number;
  /**
   * The number of established sessions and the total number of sessions, for example 5/6.
   */
  readonly sessions?: string;
  /**
   * How many different prefixes the nodes announce over established sessions.
   */
  readonly announced?: number;
  /**
   * The largest number of routes that one node has accepted.
   */
  readonly learnt?: number;
  /**
   * The prefixes that the nodes should announce. A long list is truncated.
   */
  readonly prefixes?: readonly string[];
  /**
   * The BGP sessions that have a problem. A long list is truncated.
   */
  readonly failing?: readonly BGPPeerFailure[];
  /**
   * The LoadBalancerIPPools and Subnets from spec.announce that the controller has accepted. The Subnetes agents on the nodes read this list to learn what to announce.
   */
  readonly announcements?: readonly BGPAnnouncementStatus[];
}

/**
 * A session and its problem.
 */
export interface BGPPeerFailure {
  /**
   * The node whose session has the problem.
   */
  readonly node: string;
  /**
   * The router of the session, as it is written in spec.routers.
   */
  readonly router: string;
  /**
   * Why the session does not work. The field is absent until the node has reported.
   */
  readonly reason?: string;
  /**
   * True if the node's Subnetes agent is down, and the node's BGP speaker therefore lowers the preference of its routes so that routers choose other nodes.
   */
  readonly lastResort?: boolean;
}

/**
 * One pool or Subnet.
 */
export interface BGPAnnouncementStatus {
  /**
   * The name of the announced LoadBalancerIPPool.
   */
  readonly loadBalancerIPPool?: string;
  /**
   * The name of the announced Subnet.
   */
  readonly subnet?: string;
  /**
   * The address ranges of the announced pool or Subnet.
   */
  readonly ranges: readonly string[];
  /**
   * Which nodes announce these ranges. With Nodes, all nodes that the BGPPeer selects do. With Gateways, only the active node of a routed Gateway does.
   */
  readonly from: 'Nodes' | 'Gateways';
  /**
   * The VXLAN network identifier of the Subnet, if EVPN extends the Subnet into your data centre's network.
   */
  readonly vni?: number;
  /**
   * The routed Gateways through which the pods of the announced Subnet reach the outside.
   */
  readonly gateways?: readonly string[];
  /**
   * The addresses of Gateways that the nodes announce as the BGP next hop. If absent, the announcing node is the next hop.
   */
  readonly nextHops?: readonly string[];
}

/**
 * The desired state, written by the network admin.
 */
export interface FlowExportSpec {
  /**
   * The protocol that the collectors understand: IPFIX and NetFlow (version 5, IPv4 only) send flows, sFlow sends the first bytes of packets.
   */
  readonly protocol: 'IPFIX' | 'sFlow' | 'NetFlow';
  /**
   * The collectors. Each collector receives all records, over UDP from the nodes' own addresses.
   */
  readonly collectors: readonly FlowExportCollector[];
  /**
   * Selects the nodes that export flow records. The default is all nodes.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * What the nodes export. Traffic, the default, exports the forwarded flows. PolicyDecisions exports the connections that policies allow and the packets that they drop, with a number that the command subnetes decisions translates into the policy's name.
   */
  readonly content?: 'Traffic' | 'PolicyDecisions';
  /**
   * Exports only the traffic of pods in these Vpcs. Unless content is PolicyDecisions, this filter costs CPU time, because the nodes copy every packet of these pods before sampling. If omitted, the nodes export all traffic that they forward.
   */
  readonly vpcs?: readonly string[];
  /**
   * The sampling rate: one of this many packets is sampled. The default is 400 if content is Traffic, and 1 if content is PolicyDecisions. A rate of 1 is expensive if content is Traffic.
   */
  readonly sampling?: number;
  /**
   * How often a flow that continues is reported again, in seconds. The default is 60.
   */
  readonly activeTimeoutSeconds?: number;
}

/**
 * A collector.
 */
export interface FlowExportCollector {
  /**
   * The collector's IP address, which the nodes must be able to reach.
   */
  readonly address: string;
  /**
   * The collector's UDP port, for example 4739 for IPFIX, 6343 for sFlow and 2055 for NetFlow.
   */
  readonly port: number;
}

/**
 * The observed state, written by the controller.
 */
export interface FlowExportStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * How many nodes export flow records.
   */
  readonly nodes?: number;
}

/**
 * The settings of this node, written by the network admin.
 */
export interface NodeNetworkSpec {
  /**
   * The node's end of the tunnels between the nodes.
   */
  readonly tunnel?: NodeNetworkTunnel;
  /**
   * With Denied, no Gateway runs on this node, which is useful during maintenance. The default is Allowed.
   */
  readonly gateway?: 'Allowed' | 'Denied';
  /**
   * The NICs that connect this node to physical networks. An entry overrides the NIC that the ProviderNetwork's spec.uplinks chooses for this node.
   */
  readonly providerNetworks?: readonly NodeNetworkUplink[];
  /**
   * The node's own settings for BGP.
   */
  readonly bgp?: NodeNetworkBGPSettings;
  /**
   * With Enabled, Open vSwitch offloads packet forwarding to NICs that support it. The setting takes effect when Open vSwitch restarts. The default is Disabled, unless an administrator has configured Open vSwitch otherwise.
   */
  readonly hardwareOffload?: 'Enabled' | 'Disabled';
  /**
   * Makes this node forward packets with DPDK, if Subnetes installed its Open vSwitch. Adding or removing the field interrupts the traffic of the node's pods, so drain the node first.
   */
  readonly dpdk?: NodeNetworkDPDK;
}

/**
 * The node's end of the tunnels between the nodes.
 */
export interface NodeNetworkTunnel {
  /**
   * The node's address that tunnels use. The default is the Node's InternalIP.
   */
  readonly address?: string;
  /**
   * The node's address as other clusters see it, for example behind one-to-one NAT. The default is the address of its tunnels.
   */
  readonly externalAddress?: string;
  /**
   * The encapsulation of the tunnels, which must be the same on all nodes. The default is spec.encapsulation of the NetworkConfig.
   */
  readonly encapsulation?: 'Geneve' | 'VXLAN';
}

/**
 * The uplink of one ProviderNetwork on this node.
 */
export interface NodeNetworkUplink {
  /**
   * The name of the ProviderNetwork.
   */
  readonly name: string;
  /**
   * The node's NIC that is connected to the physical network.
   */
  readonly interface: string;
  /**
   * If true, the node keeps using this NIC and its addresses, and Gateways share the NIC with the node. Otherwise, Subnetes takes the NIC over for the physical network.
   */
  readonly shared?: boolean;
}

/**
 * The node's own settings for BGP.
 */
export interface NodeNetworkBGPSettings {
  /**
   * The node's AS number, which overrides spec.localASN of the BGPPeers that select the node.
   */
  readonly localASN?: number;
}

/**
 * Makes this node forward packets with DPDK, if Subnetes installed its Open vSwitch. Adding or removing the field interrupts the traffic of the node's pods, so drain the node first.
 */
export interface NodeNetworkDPDK {
  /**
   * The IDs of the CPUs that poll for packets. DPDK runs one thread on each of them.
   */
  readonly cores: readonly number[];
  /**
   * The memory for packet buffers, in GiB, on each NUMA node that has a CPU from dpdk.cores. By default, the Helm value dpdk.memoryGiB is divided equally among these NUMA nodes.
   */
  readonly memoryGiB?: number;
  /**
   * How long a polling core may sleep while few packets arrive. Packets can be delayed by up to this time. If omitted, the cores never sleep.
   */
  readonly maxSleepMicroseconds?: number;
  /**
   * A NIC that DPDK drives, and that carries only the tunnels. If omitted, the tunnels go through the kernel and the NIC that has the node's address.
   */
  readonly nic?: NodeNetworkDPDKNIC;
}

/**
 * A NIC that DPDK drives, and that carries only the tunnels. If omitted, the tunnels go through the kernel and the NIC that has the node's address.
 */
export interface NodeNetworkDPDKNIC {
  /**
   * The NIC's PCI address, for example 0000:3b:00.0.
   */
  readonly pciAddress?: string;
  /**
   * An interface without addresses that DPDK reads through the kernel, for nodes that have no NIC for DPDK.
   */
  readonly interface?: string;
  /**
   * The prefix length of the NIC's IP address. The address itself comes from spec.tunnel.address.
   */
  readonly prefixLength: number;
  /**
   * The NIC's MTU in bytes. The default is 1500.
   */
  readonly mtu?: number;
  /**
   * The number of receive queues, which the cores share among them. The default is 1.
   */
  readonly queues?: number;
}

/**
 * The observed state, written by the node's agent; attachments are written by the controller.
 */
export interface NodeNetworkStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The name of the node's OVN chassis (system-id in Open vSwitch).
   */
  readonly chassis?: string;
  /**
   * The settings that the node currently uses for its tunnels to other nodes.
   */
  readonly tunnel?: NodeNetworkTunnelStatus;
  /**
   * The state of WireGuard encryption on this node. The field is absent while encryption is off.
   */
  readonly encryption?: NodeNetworkEncryption;
  /**
   * The VXLAN device that connects this node to nodes without Subnetes. The field is absent until the device works.
   */
  readonly hybridOverlay?: NodeNetworkHybridOverlay;
  /**
   * True on a newly installed node that is waiting for the NetworkConfig, and has never had tunnels. Such a node has no unencrypted traffic to preserve, so a new cluster can enforce encryption from the start.
   */
  readonly awaitsTunnels?: boolean;
  /**
   * The versions of the network software on the node.
   */
  readonly versions?: NodeNetworkVersions;
  /**
   * Where Open vSwitch forwards packets. System means in the kernel, and Userspace means in the process ovs-vswitchd.
   */
  readonly datapath?: 'System' | 'Userspace';
  /**
   * Whether Open vSwitch currently uses hardware offload. RestartNeeded means that you must restart Open vSwitch to apply spec.hardwareOffload. The field is absent if spec.hardwareOffload is not set.
   */
  readonly hardwareOffload?: 'Enabled' | 'Disabled' | 'RestartNeeded';
  /**
   * How Open vSwitch uses DPDK; absent while it does not.
   */
  readonly dpdk?: NodeNetworkDPDKStatus;
  /**
   * An internal number that the controller assigns to the node once. Subnetes derives from it the source addresses with which the node connects to Services in private Vpcs, such as those in a Vpc's servicesForNodes.
   */
  readonly serviceLink?: number;
  /**
   * True if a chained CNI plugin on the node limits pods by their bandwidth annotations; absent otherwise.
   */
  readonly bandwidthPlugin?: boolean;
  /**
   * Whether the kubelet's probes can reach pods in private Vpcs (Vpcs without nodeAttachment). Any value other than Supported names what the node lacks. The field is absent while no such pod on the node has probes.
   */
  readonly privateProbes?: 'Supported' | 'KubeletNotFound' | 'CgroupV1' | 'SocketMatchMissing';
  /**
   * How many pods' interfaces are connected on the node.
   */
  readonly ports?: number;
  /**
   * The Open vSwitch bridges of the node.
   */
  readonly bridges?: readonly string[];
  /**
   * The node's connections to physical networks, with one Open vSwitch bridge for each ProviderNetwork.
   */
  readonly providerNetworks?: readonly NodeNetworkProviderNetwork[];
  /**
   * The state of the node's tunnels to other clusters. The field is present only on border nodes, which carry the traffic between clusters.
   */
  readonly border?: NodeNetworkBorder;
  /**
   * Addresses that the node found in use by other hosts on a physical network. Subnetes does not give these addresses to pods.
   */
  readonly foreignAddresses?: readonly NodeNetworkForeignAddress[];
  /**
   * The addresses on which NodeLocal DNSCache listens on this node. Policies with domain names report a cache that does not listen on the ClusterIP of cluster DNS.
   */
  readonly dnsCacheAddresses?: readonly string[];
  /**
   * The networks and addresses that the node itself uses. The Subnets of Vpcs with nodeAttachment must not overlap them. Agents of older releases do not report this field.
   */
  readonly hostNetworks?: readonly NodeNetworkHostNetwork[];
  /**
   * The faults that keep this node from forwarding traffic. While the node has such a fault, Subnetes moves its Gateways, tunnels to other clusters and BGP announcements to healthier nodes.
   */
  readonly trafficFaults?: readonly ('SwitchDown' | 'TunnelsBroken' | 'NoIPv4Session' | 'NoIPv6Session')[];
  /**
   * The node's BGP sessions, while a BGPPeer selects it.
   */
  readonly bgp?: NodeNetworkBGP;
  /**
   * The FlowExports that select this node.
   */
  readonly flowExports?: readonly NodeNetworkFlowExport[];
  /**
   * The MirrorSessions that copy packets from a pod on this node, or to a pod on this node.
   */
  readonly mirrors?: readonly NodeNetworkMirror[];
  /**
   * The node's network interfaces in Vpcs. The node has one in each Vpc with nodeAttachment.
   */
  readonly attachments?: readonly NodeNetworkAttachment[];
}

/**
 * The settings that the node currently uses for its tunnels to other nodes.
 */
export interface NodeNetworkTunnelStatus {
  /**
   * The address that tunnels use.
   */
  readonly address?: string;
  /**
   * The tunnel protocol.
   */
  readonly encapsulation?: 'Geneve' | 'VXLAN';
  /**
   * The MTU of the interface that has the node's tunnel address.
   */
  readonly mtu?: number;
}

/**
 * The state of WireGuard encryption on this node. The field is absent while encryption is off.
 */
export interface NodeNetworkEncryption {
  /**
   * The phase of encryption that the node has reached. The NetworkConfig's status.encryption.phase explains the phases.
   */
  readonly phase?: 'Starting' | 'Enforced' | 'Opening' | 'Stopping';
  /**
   * The latest value of the NetworkConfig's status.encryption.revision that the node has applied.
   */
  readonly revision?: number;
  /**
   * The node's public keys, the oldest first.
   */
  readonly keys?: readonly NodeNetworkKey[];
  /**
   * A hash of the newest public keys of all Ready nodes. The node reports it to confirm that it encrypts to all these nodes. The field is present only while encryption starts, and during a key rotation.
   */
  readonly confirmed?: string;
  /**
   * The Ready nodes to which this node has no working encrypted connection. A long list is truncated.
   */
  readonly unreached?: readonly string[];
  /**
   * The number of Ready nodes to which this node has no working encrypted connection.
   */
  readonly unreachedCount?: number;
  /**
   * During a key rotation, a Ready node with whose new key this node has failed to complete a WireGuard handshake for 20 seconds.
   */
  readonly stalled?: string;
  /**
   * Why the node cannot encrypt, or what failed.
   */
  readonly problem?: string;
}

/**
 * One public key.
 */
export interface NodeNetworkKey {
  /**
   * The key's sequence number, which increases with each key rotation.
   */
  readonly generation: number;
  /**
   * The node's WireGuard public key, in Base64.
   */
  readonly publicKey: string;
}

/**
 * The VXLAN device that connects this node to nodes without Subnetes. The field is absent until the device works.
 */
export interface NodeNetworkHybridOverlay {
  /**
   * The source address of the node's VXLAN packets.
   */
  readonly address: string;
  /**
   * The MAC address of the node's VXLAN device.
   */
  readonly mac: string;
  /**
   * The node's podCIDR, which the other VXLAN endpoints route to this node.
   */
  readonly cidr: string;
  /**
   * The VXLAN network identifier.
   */
  readonly vni: number;
}

/**
 * The versions of the network software on the node.
 */
export interface NodeNetworkVersions {
  /**
   * The version of the agent.
   */
  readonly agent?: string;
  /**
   * The version of Open vSwitch.
   */
  readonly openvswitch?: string;
  /**
   * The version of ovn-controller.
   */
  readonly ovn?: string;
  /**
   * The version of the kernel.
   */
  readonly kernel?: string;
}

/**
 * How Open vSwitch uses DPDK; absent while it does not.
 */
export interface NodeNetworkDPDKStatus {
  /**
   * The version of DPDK.
   */
  readonly version?: string;
  /**
   * The CPUs that poll for packets. The field is absent if you installed Open vSwitch yourself.
   */
  readonly cores?: readonly number[];
  /**
   * The PCI address or the interface of the NIC that DPDK drives.
   */
  readonly nic?: string;
}

/**
 * The bridge of one ProviderNetwork on this node.
 */
export interface NodeNetworkProviderNetwork {
  /**
   * The name of the ProviderNetwork.
   */
  readonly name: string;
  /**
   * The node's NIC that is connected to the physical network.
   */
  readonly interface?: string;
  /**
   * The Open vSwitch bridge.
   */
  readonly bridge?: string;
  /**
   * Whether the node is connected to the physical network.
   */
  readonly state?: 'Ready' | 'LinkDown' | 'InterfaceNotFound' | 'InterfaceInUse' | 'RolledBack';
  /**
   * Why the node's connection to the physical network is not Ready.
   */
  readonly message?: string;
}

/**
 * The state of the node's tunnels to other clusters. The field is present only on border nodes, which carry the traffic between clusters.
 */
export interface NodeNetworkBorder {
  /**
   * The node's WireGuard public key for tunnels to other clusters, in Base64.
   */
  readonly publicKey?: string;
  /**
   * Why the node cannot encrypt its tunnels to other clusters.
   */
  readonly problem?: string;
  /**
   * The VpcPeerings with other clusters for which this node has set up an Open vSwitch bridge.
   */
  readonly peerings: readonly NodeNetworkPeering[];
}

/**
 * One VpcPeering on this node.
 */
export interface NodeNetworkPeering {
  /**
   * The name of the VpcPeering.
   */
  readonly name: string;
  /**
   * The addresses of the other cluster's nodes with which this node has a working BFD session.
   */
  readonly reached: readonly string[];
  /**
   * True while the node has an unencrypted tunnel for this peering.
   */
  readonly clear?: boolean;
  /**
   * True once the node's connectivity to the other cluster has been stable for five seconds, whether it is up or down.
   */
  readonly settled?: boolean;
}

/**
 * One address.
 */
export interface NodeNetworkForeignAddress {
  /**
   * The External Subnet that contains the address.
   */
  readonly subnet: string;
  /**
   * The address that another host uses.
   */
  readonly address: string;
  /**
   * The MAC address of the host.
   */
  readonly mac: string;
  /**
   * When the node discovered that another host uses the address.
   */
  readonly seenAt?: string;
}

/**
 * One network or address that a node uses.
 */
export interface NodeNetworkHostNetwork {
  /**
   * The network; for a single address its prefix length is 32 or 128.
   */
  readonly cidr: string;
  /**
   * How the node uses this network or address. Connected is the network of one of the node's interfaces, and Routed is a network that the node reaches through a router. NextHop, APIServer and Database are the addresses of a router, the API server and an OVN database.
   */
  readonly use: 'Connected' | 'Routed' | 'NextHop' | 'APIServer' | 'Database';
  /**
   * The interface through which the node reaches this network.
   */
  readonly interface?: string;
}

/**
 * The node's BGP sessions, while a BGPPeer selects it.
 */
export interface NodeNetworkBGP {
  /**
   * The AS number in effect.
   */
  readonly localASN: number;
  /**
   * The node's BGP sessions, one for each router.
   */
  readonly sessions: readonly NodeNetworkBGPSession[];
  /**
   * The prefixes that the node announces. A long list is truncated.
   */
  readonly prefixes?: readonly string[];
}

/**
 * One session.
 */
export interface NodeNetworkBGPSession {
  /**
   * The BGPPeer that defines the session.
   */
  readonly peer: string;
  /**
   * The router, as it is written in the BGPPeer's spec.routers.
   */
  readonly router: string;
  /**
   * Whether the session is established.
   */
  readonly state: 'Established' | 'Down';
  /**
   * When the session was established, as an RFC 3339 time.
   */
  readonly since?: string;
  /**
   * Whether the router answers BFD; absent without BFD.
   */
  readonly bfd?: 'Up' | 'Down';
  /**
   * How many prefixes the node has announced to the router.
   */
  readonly announced?: number;
  /**
   * Whether the node's BGP speaker would lower the preference of its routes if the Subnetes agent stopped, so that the router chooses other nodes.
   */
  readonly yields?: boolean;
  /**
   * How many of the router's routes were accepted.
   */
  readonly learnt?: number;
  /**
   * Why the session does not work.
   */
  readonly reason?:
    | 'NoSession'
    | 'SpeakerMissing'
    | 'InterfaceNotFound'
    | 'BFDPortTaken'
    | 'TooManyRoutes'
    | 'RouterTaken'
    | 'RefNotFound'
    | 'PasswordInvalid';
  /**
   * A description of the problem, and how to fix it.
   */
  readonly message?: string;
}

/**
 * One FlowExport on this node.
 */
export interface NodeNetworkFlowExport {
  /**
   * The name of the FlowExport.
   */
  readonly name: string;
  /**
   * Whether the node's Open vSwitch sends flow records for this FlowExport.
   */
  readonly state: 'Ready' | 'Pending' | 'Failed';
  /**
   * Why the node sends no flow records for this FlowExport.
   */
  readonly message?: string;
}

/**
 * The node's part of one MirrorSession.
 */
export interface NodeNetworkMirror {
  /**
   * The MirrorSession, as namespace/name. The value NetworkConfig/default means the NetworkConfig's mirroring.nodeMirror, which copies the packets of all pods on the node.
   */
  readonly session: string;
  /**
   * Whether this node copies packets for the session.
   */
  readonly state: 'Ready' | 'Pending' | 'Failed' | 'Exhausted';
  /**
   * Why the node copies nothing.
   */
  readonly message?: string;
}

/**
 * The node's port in one Vpc.
 */
export interface NodeNetworkAttachment {
  /**
   * The Vpc to which the interface connects the node.
   */
  readonly vpc: string;
  /**
   * The node's addresses in the Vpc, with prefix length.
   */
  readonly addresses?: readonly string[];
  /**
   * The MAC address of the interface.
   */
  readonly mac?: string;
  /**
   * The name of the interface on the node.
   */
  readonly interface?: string;
  /**
   * The addresses of the Vpc's router, which the node uses as the next hop to the Vpc's pods.
   */
  readonly gateways?: readonly string[];
}

/**
 * What the agent learned.
 */
export interface NodeNamesSpec {
  /**
   * The learned IP addresses for each domain name or wildcard that a policy lists. The field is absent while the node's agent does not forward DNS queries.
   */
  readonly names?: {
    /**
     * The addresses of one domain name.
     */
    readonly [k: string]: readonly string[];
  };
  /**
   * The expired IP addresses of each domain name. Open connections to these addresses continue, but new connections are denied.
   */
  readonly expired?: {
    /**
     * The addresses of one domain name.
     */
    readonly [k: string]: readonly string[];
  };
}

/**
 * The progress of the controller.
 */
export interface NodeNamesStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The revision of OVN's northbound database (NB_Global.nb_cfg) in which the learned addresses are allowed. The agent delays a DNS response until its node has applied this revision.
   */
  readonly revision?: number;
}

/**
 * What the node's agent reported and the controller accepted.
 */
export interface NodeKeySpec {
  /**
   * The IP address that the node uses for its tunnels to other nodes.
   */
  readonly address: string;
  /**
   * The node's public keys, the oldest first.
   */
  readonly keys: readonly NodePublicKey[];
}

/**
 * One public key.
 */
export interface NodePublicKey {
  /**
   * The key's sequence number, which increases with each key rotation.
   */
  readonly generation: number;
  /**
   * The node's WireGuard public key, in Base64.
   */
  readonly publicKey: string;
}

/**
 * Not used.
 */
export interface NodeKeyStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
}

/**
 * How the agent reports, written by the controller.
 */
export interface NodeFlowsSpec {
  /**
   * The minimum time between two reports of the node's agent, in milliseconds.
   */
  readonly intervalMilliseconds: number;
  /**
   * Identifies the most recently started subnetes flows command, by the uid of its Inspection object. Whenever this value changes, the agent reports the connections that its pods already have open.
   */
  readonly newestReader?: string;
}

/**
 * The last report, written by the agent.
 */
export interface NodeFlowsStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Whether the agent is receiving the first packets of new connections from Open vSwitch.
   */
  readonly listening?: boolean;
  /**
   * How often the logging of connections was interrupted, because the agent or Open vSwitch restarted.
   */
  readonly interruptions?: number;
  /**
   * The number of logged packets so far, each of which begins a connection. It includes the packets that rate limits kept out of the reports.
   */
  readonly total?: number;
  /**
   * The connections that were observed since the previous report, as JSON that is compressed with gzip and encoded in Base64.
   */
  readonly batch?: string;
}

/**
 * The settings of the whole cluster, written by the network admin.
 */
export interface NetworkConfigSpec {
  /**
   * The encapsulation of the tunnels between nodes. Default: "Geneve".
   */
  readonly encapsulation: 'Geneve' | 'VXLAN';
  /**
   * Whether WireGuard encrypts the tunnels between the nodes. The default is Disabled.
   */
  readonly encryption?: 'Enabled' | 'Disabled';
  /**
   * Connects the pod network by plain VXLAN to nodes that do not run Subnetes, such as Windows nodes, and to other VXLAN endpoints. It is off by default.
   */
  readonly hybridOverlay?: HybridOverlay;
  /**
   * The name by which other clusters know this cluster. You must set it before you can connect clusters with RemoteCluster objects.
   */
  readonly clusterName?: string;
  /**
   * The MTU of the network between the nodes, including tunnel headers. If omitted, the agents detect it.
   */
  readonly mtu?: number;
  /**
   * The initial ranges of the Subnet named default, at most one for IPv4 and one for IPv6. The controller reads them only when it creates that Subnet. To widen them or add an address family later, edit spec.cidrs of the Subnet. Default: ["10.244.0.0/16","fd00:10:244::/64"].
   */
  readonly podCidrs: readonly string[];
  /**
   * The default ranges of the join network, from which each node gets its address in a Vpc with nodeAttachment. A Vpc can override them in nodeAttachment.cidrs. List at most one range for IPv4 and one for IPv6. Default: ["100.64.0.0/16","fd00:100:64::/112"].
   */
  readonly joinCidrs: readonly string[];
  /**
   * Destinations that a pod always reaches through its own node, even if its other outgoing traffic uses a Gateway. The field applies to Vpcs with nodeAttachment. The default is 169.254.0.0/18, 169.254.116.108/32 and fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128, which cover NodeLocal DNSCache, the host DNS of Talos and Istio's ambient mode.
   */
  readonly nodeLocalCidrs?: readonly string[];
  /**
   * The ranges of all ServiceCIDRs of the cluster. The Subnets of Vpcs with nodeAttachment must not overlap these ranges.
   */
  readonly serviceCidrs?: readonly string[];
  /**
   * How many seconds Subnetes waits before it gives a released address to another pod. It does not wait if no other address is free. Default: 30.
   */
  readonly quarantineSeconds: number;
  /**
   * With Strict, network policies also apply to clients that a node forwards from NodePorts and hostPorts, and a rule that matches one address of a node matches all its addresses. If omitted, the value in status.policyEnforcement applies, or Legacy if the status has none.
   */
  readonly policyEnforcement?: 'Strict' | 'Legacy';
  /**
   * Decides whether a policy's ipBlock matches the nodes if it is wider than the join network, the internal range that links the nodes to a Vpc. With Exact, such a block matches a node only if it also contains an address from the Node's status. With Legacy, it matches every node. The field matters only if policyEnforcement is Strict. If omitted, the value in status.policyRanges applies, or Legacy if the status has none.
   */
  readonly policyRanges?: 'Exact' | 'Legacy';
  /**
   * What happens to a pod that got the wrong network because it started up to two minutes before its Subnet, VpcClaim, fixed address or NetworkAttachment was created. With Evict, the controller evicts the pod if a workload will replace it. With Report, the controller only names the pod in conditions and events. If omitted, the value in status.misplacedPods applies.
   */
  readonly misplacedPods?: 'Evict' | 'Report';
  /**
   * Whether each node's agent watches only the IP objects and EndpointSlices that its node needs, which reduces the load on the API server. The controller then adds a label to Services, by which the agents filter EndpointSlices. If omitted, the feature is on in clusters with 100 or more nodes.
   */
  readonly narrowWatches?: 'Enabled' | 'Disabled';
  /**
   * Whether a node omits most OpenFlow rules of the Subnets in which it has no pod. This saves memory and CPU time, and does not change which packets are delivered. Only the bundled OVN 26.03 supports it. If omitted, the feature is on.
   */
  readonly routedShortcut?: 'Enabled' | 'Disabled';
  /**
   * The maximum number of tracked connections for each pod interface, on the kernel's datapath. 0 means no limit. If omitted, a limit applies only while the node's conntrack table is nearly full.
   */
  readonly connectionsPerPod?: number;
  /**
   * The Services, such as cluster DNS, that pods may use although the Services are outside the pods' Vpc. A Vpc can replace this list with its own spec.clusterServices. By default, the list is empty.
   */
  readonly clusterServices?: readonly ServiceName[];
  /**
   * Describes the cluster's DNS server. Subnetes reads this server's responses to learn the addresses of the domain names that policies allow. Default: {"service":{"namespace":"kube-system","name":"kube-dns"},"retentionSeconds":3600}.
   */
  readonly dns: NetworkConfigDns;
  /**
   * How many minutes of past connections the controller keeps for the command subnetes flows --since. If omitted, Subnetes logs connections only while somebody runs subnetes flows.
   */
  readonly flowHistoryMinutes?: number;
  /**
   * The BFD timers, which decide how fast nodes detect that a Gateway's node has failed. They apply to the whole cluster. Default: {"minRxMilliseconds":300,"minTxMilliseconds":300,"multiplier":3}.
   */
  readonly bfd: NetworkConfigBfd;
  /**
   * Settings for traffic mirroring. They permit MirrorSessions to send copies out of their own namespace, and can mirror all pods of selected nodes. Default: {"nodeInterfaces":"Denied"}.
   */
  readonly mirroring: NetworkConfigMirroring;
  /**
   * The addresses of the OVN databases. If omitted, the controller and the agents use their command-line flags.
   */
  readonly database?: NetworkConfigDatabase;
}

/**
 * Connects the pod network by plain VXLAN to nodes that do not run Subnetes, such as Windows nodes, and to other VXLAN endpoints. It is off by default.
 */
export interface HybridOverlay {
  /**
   * The network plugin on the nodes that do not run Subnetes. The controller exchanges VXLAN settings with that plugin through Node annotations. If omitted, only the devices in hybridOverlay.endpoints are connected.
   */
  readonly agent?: 'Flannel' | 'OVNKubernetes';
  /**
   * The Subnet that contains the podCIDRs of all nodes. Default: "default".
   */
  readonly subnet: string;
  /**
   * The VXLAN network identifier. The default is 4096, or 4097 with the agent OVNKubernetes.
   */
  readonly vni?: number;
  /**
   * The UDP port of VXLAN. Default: 4789.
   */
  readonly port: number;
  /**
   * VXLAN endpoints without a Node, such as hardware VTEPs.
   */
  readonly endpoints?: readonly HybridOverlayEndpoint[];
  /**
   * The hybrid overlay is never encrypted. To use it although spec.encryption is Enabled, set this field to Allowed. The default is Denied.
   */
  readonly clearTraffic?: 'Allowed' | 'Denied';
}

/**
 * One VXLAN endpoint.
 */
export interface HybridOverlayEndpoint {
  /**
   * A name that identifies the endpoint in status messages.
   */
  readonly name: string;
  /**
   * The IPv4 address to which nodes send VXLAN, and from which they accept it.
   */
  readonly address: string;
  /**
   * The MAC address to which nodes address the inner Ethernet frames that they send to this endpoint.
   */
  readonly mac: string;
  /**
   * The IPv4 ranges that nodes route to this endpoint. They must lie inside the Subnet that hybridOverlay.subnet names.
   */
  readonly cidrs: readonly string[];
}

/**
 * Describes the cluster's DNS server. Subnetes reads this server's responses to learn the addresses of the domain names that policies allow.
 */
export interface NetworkConfigDns {
  /**
   * The Service of the DNS server. Default: {"namespace":"kube-system","name":"kube-dns"}.
   */
  readonly service: ServiceName;
  /**
   * The cluster's DNS domain, as in the kubelets' clusterDomain. Subnetes builds the search domains that virtual machines get by DHCP from it. The default is cluster.local.
   */
  readonly clusterDomain?: string;
  /**
   * For policies that allow domain names: how many seconds an address stays allowed after the last DNS response that contained it. If the response's TTL is longer, the TTL applies. Default: 3600.
   */
  readonly retentionSeconds: number;
}

/**
 * The BFD timers, which decide how fast nodes detect that a Gateway's node has failed. They apply to the whole cluster.
 */
export interface NetworkConfigBfd {
  /**
   * The shortest interval between two received BFD packets, in milliseconds. Default: 300.
   */
  readonly minRxMilliseconds: number;
  /**
   * The shortest interval between two sent BFD packets, in milliseconds. Default: 300.
   */
  readonly minTxMilliseconds: number;
  /**
   * The number of missed packets after which a node counts as failed. Default: 3.
   */
  readonly multiplier: number;
}

/**
 * Settings for traffic mirroring. They permit MirrorSessions to send copies out of their own namespace, and can mirror all pods of selected nodes.
 */
export interface NetworkConfigMirroring {
  /**
   * Whether MirrorSessions may copy packets to interfaces of the nodes, where the nodes' administrators can read them. Default: "Denied".
   */
  readonly nodeInterfaces: 'Allowed' | 'Denied';
  /**
   * The address ranges of the collectors to which MirrorSessions may send copies by GRE or ERSPAN. By default, no collector is permitted.
   */
  readonly collectors?: readonly string[];
  /**
   * The namespaces whose MirrorSessions may use node interfaces and collectors. The default is all namespaces.
   */
  readonly namespaceSelector?: LabelSelector;
  /**
   * Copies the packets of all pods on the selected nodes to an interface of each node, without a time limit; absent means no such mirror.
   */
  readonly nodeMirror?: NetworkConfigNodeMirror;
  /**
   * The maximum number of active MirrorSessions in one namespace. Open vSwitch supports only 32 mirrors on a node, and this quota keeps one namespace from using them all. The default is no limit.
   */
  readonly sessionsPerNamespace?: number;
}

/**
 * Copies the packets of all pods on the selected nodes to an interface of each node, without a time limit; absent means no such mirror.
 */
export interface NetworkConfigNodeMirror {
  /**
   * Selects the nodes; an empty selector selects all.
   */
  readonly nodeSelector: LabelSelector;
  /**
   * The name of the interface that shows the copies. No MirrorSession can use this name. Default: "mirror0".
   */
  readonly interface: string;
  /**
   * Which packets are copied. Ingress means the packets that the pods receive, and Egress the packets that they send. Default: "Both".
   */
  readonly direction: 'Ingress' | 'Egress' | 'Both';
}

/**
 * The addresses of the OVN databases. If omitted, the controller and the agents use their command-line flags.
 */
export interface NetworkConfigDatabase {
  /**
   * The servers of OVN_Northbound.
   */
  readonly northbound?: readonly string[];
  /**
   * The servers of OVN_Southbound, at addresses that the nodes can reach.
   */
  readonly southbound?: readonly string[];
  /**
   * The Secret in subnetes-system with ca.crt, tls.crt and tls.key for ssl endpoints.
   */
  readonly tlsSecret?: string;
}

/**
 * The observed state, written by the controller.
 */
export interface NetworkConfigStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The schema version of OVN_Northbound.
   */
  readonly databaseSchema?: string;
  /**
   * The state of encryption between the nodes; absent while it is off.
   */
  readonly encryption?: NetworkConfigEncryption;
  /**
   * The current state of the VXLAN connections to nodes that do not run Subnetes. The agents configure their nodes from this field. It is absent while the hybrid overlay is off.
   */
  readonly hybridOverlay?: HybridOverlayStatus;
  /**
   * The value that applies if you omit spec.policyEnforcement. The controller sets it to Strict in a new installation.
   */
  readonly policyEnforcement?: 'Strict' | 'Legacy';
  /**
   * The value that applies if you omit spec.policyRanges. The controller sets it to Exact in a new installation.
   */
  readonly policyRanges?: 'Exact' | 'Legacy';
  /**
   * The value that applies if you omit spec.misplacedPods. The controller sets it once: to Evict in a new installation, and to Report after an upgrade.
   */
  readonly misplacedPods?: 'Evict' | 'Report';
  /**
   * The ranges of the LoadBalancerIPPools whose traffic arrives at the nodes, at most 1024. A node drops a packet to these ranges unless it is for a Service.
   */
  readonly loadBalancerCidrs?: readonly string[];
  /**
   * When the cluster was upgraded to a release that can evict pods which started in the wrong network. Subnets and other objects that were created before this time never cause such an eviction, and stay Ready.
   */
  readonly misplacedPodsSince?: string;
  /**
   * Whether the controller has created the Vpc and the Subnet named default. If you delete them later, the controller does not create them again.
   */
  readonly defaultsCreated?: boolean;
}

/**
 * The state of encryption between the nodes; absent while it is off.
 */
export interface NetworkConfigEncryption {
  /**
   * In the phase Starting, nodes encrypt traffic to the nodes that are ready for it. In Enforced, nodes drop unencrypted tunnel packets. When you switch encryption off, nodes first accept unencrypted packets again (Opening), and then stop encrypting (Stopping).
   */
  readonly phase: 'Starting' | 'Enforced' | 'Opening' | 'Stopping';
  /**
   * A counter that increases with each change of the encryption phase or keys. Each node reports the value that it has applied, so that the controller knows when to continue.
   */
  readonly revision: number;
  /**
   * The sequence number of the WireGuard keys in use. During a key rotation, the list also has the number of the new keys.
   */
  readonly generations: readonly number[];
  /**
   * When the nodes finished switching to the current WireGuard keys.
   */
  readonly rotatedAt: string;
  /**
   * The value of the annotation subnetes.io/rotate-keys that triggered the last key rotation.
   */
  readonly rotation?: string;
  /**
   * The size of the largest packet that a pod can send through the encrypted tunnels without fragmentation.
   */
  readonly mtu?: number;
  /**
   * Previous values of encryption.mtu. The agents use them to recognize the routes on which they had set an MTU, and to update these routes.
   */
  readonly earlierMtus?: readonly number[];
  /**
   * The number of pairs of Ready nodes whose traffic is encrypted, and the total number of pairs, for example 3/3.
   */
  readonly pairs?: string;
  /**
   * The pairs of Ready nodes that have no working encrypted connection. A long list is truncated.
   */
  readonly failing?: readonly NetworkConfigFailingPair[];
}

/**
 * One pair of nodes.
 */
export interface NetworkConfigFailingPair {
  /**
   * The names of the two nodes.
   */
  readonly nodes: readonly string[];
  /**
   * The likely reason why encryption between the two nodes fails.
   */
  readonly reason: string;
}

/**
 * The current state of the VXLAN connections to nodes that do not run Subnetes. The agents configure their nodes from this field. It is absent while the hybrid overlay is off.
 */
export interface HybridOverlayStatus {
  /**
   * The Subnet that contains the podCIDRs of all nodes, with or without Subnetes.
   */
  readonly subnet: string;
  /**
   * The VXLAN network identifier.
   */
  readonly vni: number;
  /**
   * The UDP port that VXLAN uses.
   */
  readonly port: number;
  /**
   * The number of connected peers and the total number of peers, for example 2/3. A peer is a node without Subnetes, or another VXLAN endpoint.
   */
  readonly connected?: string;
  /**
   * The connected nodes that do not run Subnetes, and the other connected VXLAN endpoints.
   */
  readonly peers: readonly HybridOverlayPeer[];
  /**
   * The podCIDRs of the nodes that run Subnetes. Adjacent ranges are merged.
   */
  readonly nodeCidrs: readonly string[];
  /**
   * The nodes and VXLAN endpoints that could not be connected. A long list is truncated.
   */
  readonly omitted?: readonly HybridOverlayOmission[];
}

/**
 * One foreign node or endpoint.
 */
export interface HybridOverlayPeer {
  /**
   * The name of the Node, or endpoint/NAME for an entry of spec.hybridOverlay.endpoints.
   */
  readonly name: string;
  /**
   * The IP address to which nodes send VXLAN packets for this peer.
   */
  readonly address: string;
  /**
   * The MAC address of the peer's VXLAN interface.
   */
  readonly mac: string;
  /**
   * The address ranges that nodes route to this peer.
   */
  readonly cidrs: readonly string[];
}

/**
 * One node or endpoint.
 */
export interface HybridOverlayOmission {
  /**
   * The name of the Node, or endpoint/NAME for an entry of spec.hybridOverlay.endpoints.
   */
  readonly name: string;
  /**
   * Why the node or endpoint could not be connected.
   */
  readonly reason: 'NoPodCIDR' | 'NotAnnounced' | 'RangeInUse' | 'Overlap' | 'TooManyPeers';
  /**
   * A description of the problem, and how to fix it.
   */
  readonly message: string;
}

/**
 * The question, written by the user.
 */
export interface InspectionSpec {
  /**
   * The packet to trace, which stands for the first packet of a connection. Its sender or receiver must be a pod in the Inspection's namespace. An Inspection in subnetes-system can trace any pod.
   */
  readonly packet?: InspectionPacket;
  /**
   * Requests a log of the connections of the pods in the Inspection's namespace. An Inspection in subnetes-system can show the connections of all pods.
   */
  readonly flows?: InspectionFlows;
  /**
   * The object whose rows in OVN's northbound database to show. It must be in the Inspection's namespace, unless the Inspection is in subnetes-system.
   */
  readonly object?: InspectionObject;
}

/**
 * The packet to trace, which stands for the first packet of a connection. Its sender or receiver must be a pod in the Inspection's namespace. An Inspection in subnetes-system can trace any pod.
 */
export interface InspectionPacket {
  /**
   * The pod that sends the packet.
   */
  readonly pod?: string;
  /**
   * The namespace of the sending pod. The default is the Inspection's namespace.
   */
  readonly namespace?: string;
  /**
   * The packet's source address, if you do not name a sending pod.
   */
  readonly from?: string;
  /**
   * The packet's destination address, which can belong to a pod, a Service, a node or an external host.
   */
  readonly to: string;
  /**
   * The packet's protocol. Default: "TCP".
   */
  readonly protocol: 'TCP' | 'UDP' | 'SCTP' | 'ICMP';
  /**
   * The destination port; absent for ICMP.
   */
  readonly port?: number;
}

/**
 * Requests a log of the connections of the pods in the Inspection's namespace. An Inspection in subnetes-system can show the connections of all pods.
 */
export interface InspectionFlows {
  /**
   * Whether the controller keeps reporting new connections. To keep the reports coming, the client must update the annotation subnetes.io/renewed every minute.
   */
  readonly follow?: boolean;
  /**
   * Also shows past connections, up to this many seconds old.
   */
  readonly sinceSeconds?: number;
  /**
   * Shows only connections to or from pods in this namespace.
   */
  readonly namespace?: string;
  /**
   * Shows only connections to or from the pod with this name.
   */
  readonly pod?: string;
  /**
   * Shows only connections to or from pods that match this label selector, written as for kubectl -l.
   */
  readonly selector?: string;
  /**
   * Shows only connections to or from pods in this Vpc.
   */
  readonly vpc?: string;
  /**
   * Shows only connections to this port of a pod or Service.
   */
  readonly port?: number;
  /**
   * Shows only the connections that policies allowed, or only those that they dropped.
   */
  readonly verdict?: 'Allowed' | 'Dropped';
}

/**
 * The object whose rows in OVN's northbound database to show. It must be in the Inspection's namespace, unless the Inspection is in subnetes-system.
 */
export interface InspectionObject {
  /**
   * The object's kind, for example Service.
   */
  readonly kind: string;
  /**
   * The object's namespace. The default is the Inspection's namespace.
   */
  readonly namespace?: string;
  /**
   * The object's name.
   */
  readonly name: string;
}

/**
 * The answer, written by the controller.
 */
export interface InspectionStatus {
  /**
   * The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * A summary of the result, in one sentence.
   */
  readonly answer?: string;
  /**
   * What happens to the traced packet. Left means that the packet leaves the cluster's network.
   */
  readonly verdict?: 'Delivered' | 'Left' | 'Dropped' | 'Rejected';
  /**
   * The objects, such as policies, that allowed or dropped the traced packet, at most 16. An object appears without its name if users of the Inspection's namespace may not see it.
   */
  readonly decidedBy?: readonly InspectionDecider[];
  /**
   * The steps of the traced packet's path, at most 64.
   */
  readonly hops?: readonly InspectionHop[];
  /**
   * The latest batch of observed connections. Each batch replaces the previous one, so a client must watch the Inspection to get them all.
   */
  readonly flows?: InspectionFlowsStatus;
  /**
   * The object's rows in OVN's northbound database, at most 500.
   */
  readonly rows?: readonly InspectionRow[];
}

/**
 * An object that decided.
 */
export interface InspectionDecider {
  /**
   * The object's kind.
   */
  readonly kind: string;
  /**
   * The object's namespace.
   */
  readonly namespace?: string;
  /**
   * The object's name.
   */
  readonly name?: string;
}

/**
 * A step of the packet.
 */
export interface InspectionHop {
  /**
   * Where the packet is at this step, for example Subnet web.
   */
  readonly at: string;
  /**
   * The kind of object that the packet passes at this step: Subnet, Vpc or Gateway. The field is absent if users of the Inspection's namespace may not see the object.
   */
  readonly kind?: string;
  /**
   * The name of the object that the packet passes at this step.
   */
  readonly name?: string;
  /**
   * What happens to the packet at this step.
   */
  readonly does: string;
}

/**
 * The latest batch of observed connections. Each batch replaces the previous one, so a client must watch the Inspection to get them all.
 */
export interface InspectionFlowsStatus {
  /**
   * When the log of connections began. The field is absent until the nodes are ready to report.
   */
  readonly since?: string;
  /**
   * How many gaps the log of connections may have, because the controller, an agent or Open vSwitch restarted.
   */
  readonly interruptions?: number;
  /**
   * The nodes that were not reporting connections when the log began, at most 64.
   */
  readonly silent?: readonly string[];
  /**
   * The number of connections so far, including those that rate limits kept out of the log.
   */
  readonly total?: number;
  /**
   * The connections that were observed since the previous report, as JSON that is compressed with gzip and encoded in Base64.
   */
  readonly batch?: string;
  /**
   * True if the controller will report no further connections in this Inspection.
   */
  readonly complete?: boolean;
}

/**
 * A row of OVN_Northbound.
 */
export interface InspectionRow {
  /**
   * The database table that contains the row.
   */
  readonly table: string;
  /**
   * The row's UUID.
   */
  readonly uuid: string;
  /**
   * The row's non-empty columns, as ovn-nbctl prints them. Long values are truncated.
   */
  readonly columns: {
    readonly [k: string]: string;
  };
}

/** An isolated network with its own router; two Vpcs may use the same addresses. */
export type Vpc = Resource<'Vpc', VpcSpec, VpcStatus>;

/** Connects two Vpcs, so that their pods can reach each other. The Vpcs can be in the same cluster or in two clusters. */
export type VpcPeering = Resource<'VpcPeering', VpcPeeringSpec, VpcPeeringStatus>;

/** Another cluster that runs Subnetes, whose Vpcs you can connect to your own Vpcs. The object's name must equal spec.clusterName in that cluster's NetworkConfig. */
export type RemoteCluster = Resource<'RemoteCluster', RemoteClusterSpec, RemoteClusterStatus>;

/** A network in a Vpc: its address ranges, the pods that it serves, and its rules for access and egress. */
export type Subnet = Resource<'Subnet', SubnetSpec, SubnetStatus>;

/** A template for the networks that teams request with VpcClaims, with their ranges, limits and settings. It applies to the namespaces whose label subnetes.io/vpc-class names this VpcClass. */
export type VpcClass = Resource<'VpcClass', VpcClassSpec, VpcClassStatus>;

/** A team's request for its own network, within the limits of its namespace's VpcClass. An empty VpcClaim gets a Vpc with one Subnet for all pods. */
export type VpcClaim = Resource<'VpcClaim', VpcClaimSpec, VpcClaimStatus>;

/** The addresses of one network interface of a pod or virtual machine. The controller creates an IP object for each pod, and you can create one yourself to fix or reserve an address. An IP object can also define a floating IP, an external address at which hosts outside the Vpc reach a pod. */
export type IP = Resource<'IP', IPSpec, IPStatus>;

/** A NAT gateway that connects a Vpc to a physical network (an External Subnet), or to the nodes' own network. One active node carries the traffic, and other nodes are standbys. */
export type Gateway = Resource<'Gateway', GatewaySpec, GatewayStatus>;

/** Sends the outgoing traffic of selected pods through Gateways, so that external hosts see a known source address (egress IP). An Egress takes precedence over spec.egress of the pods' Subnets. */
export type Egress = Resource<'Egress', EgressSpec, EgressStatus>;

/** Gives selected pods of its namespace an additional network interface. It can also make a device, such as an SR-IOV virtual function, the pods' eth0. */
export type NetworkAttachment = Resource<'NetworkAttachment', NetworkAttachmentSpec, NetworkAttachmentStatus>;

/** Limits the bandwidth at which each selected pod sends and receives, and can set a DSCP mark on the packets that the pod sends. */
export type QoSPolicy = Resource<'QoSPolicy', QoSPolicySpec, QoSPolicyStatus>;

/** A named group of pod interfaces with firewall rules. The members accept only the traffic that the rules allow. SecurityGroups in any namespace can name this group in their own rules. If a NetworkPolicy also selects a member, a packet passes if either the policy or the group allows it. */
export type SecurityGroup = Resource<'SecurityGroup', SecurityGroupSpec, SecurityGroupStatus>;

/** Copies the traffic of selected pods of its namespace to a pod, a node interface or a collector, for a limited time. */
export type MirrorSession = Resource<'MirrorSession', MirrorSessionSpec, MirrorSessionStatus>;

/** A pool of external addresses for Services of type LoadBalancer. The addresses come from an External Subnet, where a Gateway serves them, or from ranges that your routers send to the nodes. */
export type LoadBalancerIPPool = Resource<'LoadBalancerIPPool', LoadBalancerIPPoolSpec, LoadBalancerIPPoolStatus>;

/** A physical (underlay) network, and the NIC that connects each node to it. Subnetes connects that NIC to an Open vSwitch bridge. */
export type ProviderNetwork = Resource<'ProviderNetwork', ProviderNetworkSpec, ProviderNetworkStatus>;

/** Configures BGP sessions between nodes and your routers. The nodes announce addresses of the cluster, and can learn routes for the pods' outgoing traffic. */
export type BGPPeer = Resource<'BGPPeer', BGPPeerSpec, BGPPeerStatus>;

/** Exports flow records to IPFIX, sFlow or NetFlow collectors. The records describe either the pods' traffic, or the connections that policies allow and drop. */
export type FlowExport = Resource<'FlowExport', FlowExportSpec, FlowExportStatus>;

/** The network settings of one node, and the status that the node's Subnetes agent reports. A NodeNetwork has the same name as its Node. */
export type NodeNetwork = Resource<'NodeNetwork', NodeNetworkSpec, NodeNetworkStatus>;

/** An internal object for policies that allow domain names. A node's agent records in it the addresses that the node's pods received in DNS responses for these names. */
export type NodeNames = Resource<'NodeNames', NodeNamesSpec, NodeNamesStatus>;

/** An internal object in which the controller publishes a node's WireGuard public keys. Other nodes use the keys to encrypt traffic to that node. */
export type NodeKey = Resource<'NodeKey', NodeKeySpec, NodeKeyStatus>;

/** An internal object in which a node's agent reports new connections to the controller. The controller creates it while connections are being logged, as for the command subnetes flows. */
export type NodeFlows = Resource<'NodeFlows', NodeFlowsSpec, NodeFlowsStatus>;

/** The settings of the installation. A cluster has one NetworkConfig, named default. */
export type NetworkConfig = Resource<'NetworkConfig', NetworkConfigSpec, NetworkConfigStatus>;

/** An internal object through which the commands subnetes trace, northbound and flows query the controller. It asks for a packet's path, an object's rows in OVN's database, or new connections. The controller deletes an Inspection after ten minutes. An Inspection of subnetes flows is deleted a minute after the command has stopped reading it. */
export type Inspection = Resource<'Inspection', InspectionSpec, InspectionStatus>;

/** The type of each kind. */
export interface Kinds {
  readonly Vpc: Vpc;
  readonly VpcPeering: VpcPeering;
  readonly RemoteCluster: RemoteCluster;
  readonly Subnet: Subnet;
  readonly VpcClass: VpcClass;
  readonly VpcClaim: VpcClaim;
  readonly IP: IP;
  readonly Gateway: Gateway;
  readonly Egress: Egress;
  readonly NetworkAttachment: NetworkAttachment;
  readonly QoSPolicy: QoSPolicy;
  readonly SecurityGroup: SecurityGroup;
  readonly MirrorSession: MirrorSession;
  readonly LoadBalancerIPPool: LoadBalancerIPPool;
  readonly ProviderNetwork: ProviderNetwork;
  readonly BGPPeer: BGPPeer;
  readonly FlowExport: FlowExport;
  readonly NodeNetwork: NodeNetwork;
  readonly NodeNames: NodeNames;
  readonly NodeKey: NodeKey;
  readonly NodeFlows: NodeFlows;
  readonly NetworkConfig: NetworkConfig;
  readonly Inspection: Inspection;
}
