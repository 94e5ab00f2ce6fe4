// Generated from crds/schemas by `make generate`: do not edit.
import type { Resource } from '../resource.ts';

/**
 * The desired state, written by the network admin.
 */
export interface VpcSpec {
  /**
   * Gives each node a port in this Vpc, so that nodes and pods reach each other. If omitted, the Vpc is private, and no node is attached.
   */
  readonly nodeAttachment?: VpcNodeAttachment;
  /**
   * Routes of the Vpc's router, by destination or by source; several next hops share the flows.
   */
  readonly staticRoutes?: readonly VpcStaticRoute[];
  /**
   * Policies that the router applies before its routes; the smallest priority that matches wins.
   */
  readonly policyRoutes?: readonly VpcPolicyRoute[];
  /**
   * Services outside this Vpc that its pods can use at their ClusterIP, for example cluster DNS. The default is clusterServices of the NetworkConfig. An empty list allows no Service.
   */
  readonly clusterServices?: readonly ServiceName[];
  /**
   * Services of this Vpc that nodes can use at their ClusterIP without a nodeAttachment, for example webhooks of the API server. The default is none.
   */
  readonly servicesForNodes?: readonly ServiceName[];
  /**
   * Which pods receive IP multicast. With Flooded, the default, all pods in the sender's Subnet do. With Joined, the pods of the Vpc that have joined the group do.
   */
  readonly multicast?: 'Flooded' | 'Joined';
  /**
   * Services of this Vpc that answer at their NodePorts and load balancer addresses without a nodeAttachment; absent means none.
   */
  readonly exposedServices?: readonly ServiceName[];
  /**
   * Services of this Vpc that chosen pods of the default Vpc, such as an ingress controller, can use at their ClusterIP; absent means none.
   */
  readonly sharedServices?: readonly VpcSharedService[];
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
 * Gives each node a port in this Vpc, so that nodes and pods reach each other. If omitted, the Vpc is private, and no node is attached.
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
   * Matches packets from this range. If its prefix is longer than that of a Subnet or of the join network, the route also captures packets to these networks. To avoid that, use a policyRoute with the action Reroute.
   */
  readonly source?: string;
  /**
   * The routers that the packets go to.
   */
  readonly nextHops?: readonly string[];
  /**
   * Drops the packets.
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
   * The routers that Reroute sends the packet to.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The name of the OVN logical router.
   */
  readonly router?: string;
  /**
   * How many Subnets name this Vpc.
   */
  readonly subnets?: number;
  /**
   * How many Gateways name this Vpc.
   */
  readonly gateways?: number;
  /**
   * The permanent number in the names of the interfaces that connect this Vpc to a node, such as vpclink12.
   */
  readonly link?: number;
  /**
   * How many nodes have a port in this Vpc.
   */
  readonly attachedNodes?: number;
  /**
   * The Services outside this Vpc that its pods can use now, each as namespace/name.
   */
  readonly clusterServices?: readonly string[];
  /**
   * The Services of spec.servicesForNodes that are offered to the nodes now, each as namespace/name.
   */
  readonly servicesForNodes?: readonly string[];
  /**
   * The number in the names of the interfaces through which a node reaches these Services.
   */
  readonly serviceLink?: number;
  /**
   * The part of joinCidrs that nodes use for the SNAT of external clients. It is present only if policyEnforcement is Strict.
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
   * The Gateways of this Vpc with external.nodeAddress, from which the agents learn which nodes must connect them.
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
   * The metadata.generation that this speaks of.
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
   * The permanent number in the names of its interfaces on a node.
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
   * The ranges of vpc that peer can reach, by default all Subnets of vpc.
   */
  readonly cidrs?: readonly string[];
  /**
   * The ranges of peer that vpc can reach, by default all Subnets of peer; required with cluster.
   */
  readonly peerCidrs?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface VpcPeeringStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The permanent number of the link between the two routers, from which the addresses of that link follow.
   */
  readonly link?: number;
  /**
   * The ranges of vpc that peer can reach now.
   */
  readonly cidrs?: readonly string[];
  /**
   * The ranges of peer that vpc can reach now.
   */
  readonly peerCidrs?: readonly string[];
  /**
   * The border node that carries the traffic to the other cluster now.
   */
  readonly activeNode?: string;
  /**
   * The tunnels to the other cluster, which agents read; absent unless both clusters consent.
   */
  readonly tunnel?: VpcPeeringTunnel;
}

/**
 * The tunnels to the other cluster, which agents read; absent unless both clusters consent.
 */
export interface VpcPeeringTunnel {
  /**
   * The Geneve VNI, which follows from the names of both clusters and both Vpcs.
   */
  readonly key: number;
  /**
   * The largest packet of a pod that passes.
   */
  readonly mtu: number;
  /**
   * True if the tunnels run inside WireGuard.
   */
  readonly encrypted?: boolean;
  /**
   * The border nodes of this cluster, in the order in which they take over.
   */
  readonly nodes: readonly VpcPeeringTunnelNode[];
  /**
   * The border nodes of the other cluster.
   */
  readonly remotes: readonly VpcPeeringTunnelRemote[];
}

/**
 * One border node.
 */
export interface VpcPeeringTunnelNode {
  /**
   * The node.
   */
  readonly name: string;
  /**
   * Its address inside WireGuard.
   */
  readonly innerAddress?: string;
}

/**
 * One border node.
 */
export interface VpcPeeringTunnelRemote {
  /**
   * The address at which it is reached.
   */
  readonly address: string;
  /**
   * Its address inside WireGuard.
   */
  readonly innerAddress?: string;
  /**
   * Its public key of WireGuard, in Base64.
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
   * The Secret in subnetes-system with token and ca.crt for that server.
   */
  readonly secret: string;
  /**
   * Which nodes may be border nodes; they must also be Ready and allow gateways. Default: {"replicas":2}.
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
 * Which nodes may be border nodes; they must also be Ready and allow gateways.
 */
export interface RemoteClusterPlacement {
  /**
   * Selects nodes by their labels. The default is all.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The number of border nodes, the active one included. Default: 2.
   */
  readonly replicas: number;
  /**
   * The preferred nodes, the most preferred first.
   */
  readonly preferredNodes?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface RemoteClusterStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The border nodes of this cluster.
   */
  readonly nodes?: readonly string[];
  /**
   * How packets travel between the clusters; absent while the two have not agreed.
   */
  readonly link?: 'Clear' | 'Encrypted';
  /**
   * What this cluster tells the other one, whose controller reads it here.
   */
  readonly offer?: ClusterOffer;
  /**
   * The last valid offer of the other cluster.
   */
  readonly heard?: ClusterOffer;
}

/**
 * What this cluster tells the other one, whose controller reads it here.
 */
export interface ClusterOffer {
  /**
   * The clusterName of the cluster that makes the offer.
   */
  readonly cluster: string;
  /**
   * Its border nodes.
   */
  readonly nodes: readonly ClusterOfferNode[];
  /**
   * The MTU of the network between the clusters, as this side knows it.
   */
  readonly mtu?: number;
  /**
   * With Required, the cluster accepts only an encrypted link. With Preferred, it also accepts an unencrypted link. If absent, the cluster does not encrypt.
   */
  readonly encryption?: 'Required' | 'Preferred';
  /**
   * The Services that it exports to the other cluster.
   */
  readonly services?: readonly ClusterOfferService[];
  /**
   * Its VpcPeerings with the other cluster.
   */
  readonly peerings: readonly ClusterOfferPeering[];
}

/**
 * One border node.
 */
export interface ClusterOfferNode {
  /**
   * The address at which the other cluster reaches it.
   */
  readonly address: string;
  /**
   * Its public key of WireGuard for links between clusters, in Base64.
   */
  readonly publicKey?: string;
}

/**
 * One exported Service.
 */
export interface ClusterOfferService {
  /**
   * Its namespace.
   */
  readonly namespace: string;
  /**
   * Its name.
   */
  readonly name: string;
  /**
   * When its ServiceExport was created; in a conflict the oldest wins.
   */
  readonly created: string;
  /**
   * True if it has no ClusterIP.
   */
  readonly headless?: boolean;
  /**
   * The timeout of its session affinity; absent means none.
   */
  readonly affinitySeconds?: number;
  /**
   * Its address families.
   */
  readonly families: readonly ('IPv4' | 'IPv6')[];
  /**
   * Its ports.
   */
  readonly ports: readonly ClusterOfferPort[];
  /**
   * Its ready endpoints that the other cluster reaches.
   */
  readonly slices: readonly ClusterOfferSlice[];
}

/**
 * One port.
 */
export interface ClusterOfferPort {
  /**
   * Its name, which joins a port of the Service with one of the endpoints.
   */
  readonly name?: string;
  /**
   * Its transport protocol.
   */
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  /**
   * Its number.
   */
  readonly port: number;
  /**
   * Its application protocol.
   */
  readonly appProtocol?: string;
}

/**
 * Endpoints in one Vpc with the same ports.
 */
export interface ClusterOfferSlice {
  /**
   * The Vpc in the cluster that makes the offer.
   */
  readonly vpc: string;
  /**
   * The ports of these endpoints.
   */
  readonly ports: readonly ClusterOfferPort[];
  /**
   * The endpoints.
   */
  readonly endpoints: readonly ClusterOfferEndpoint[];
}

/**
 * One address of a pod.
 */
export interface ClusterOfferEndpoint {
  /**
   * The address.
   */
  readonly address: string;
  /**
   * The name of the pod below a headless Service.
   */
  readonly hostname?: string;
}

/**
 * One half of a peering.
 */
export interface ClusterOfferPeering {
  /**
   * The Vpc in the cluster that makes the offer.
   */
  readonly vpc: string;
  /**
   * The Vpc in the other cluster.
   */
  readonly peer: string;
  /**
   * The ranges of vpc that peer may reach.
   */
  readonly cidrs: readonly string[];
  /**
   * The ranges that vpc sends to peer.
   */
  readonly peerCidrs: readonly string[];
  /**
   * The largest packet that all pods of vpc can receive.
   */
  readonly mtu?: number;
}

/**
 * The desired state, written by the network admin.
 */
export interface SubnetSpec {
  /**
   * Overlay: a network of a Vpc; External: a physical network for Gateways, floating addresses and Services, and with a vpc also for pods; Unmanaged: a switch for additional interfaces, without addresses, router or policies. Default: "Overlay".
   */
  readonly type: 'Overlay' | 'External' | 'Unmanaged';
  /**
   * The Vpc that this Subnet belongs to. An External Subnet needs a Vpc only to serve pods, and an Unmanaged Subnet cannot have one.
   */
  readonly vpc?: string;
  /**
   * Where the physical network of an External Subnet is; optional for type Unmanaged.
   */
  readonly physical?: SubnetPhysical;
  /**
   * The ranges of the Subnet, at most one of each family, and none only for type Unmanaged; while pods run, each can be replaced by a wider one that contains it, and a range of the other family can be appended. Default: [].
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
   * Ranges of this Subnet for some of its pods; the other pods get addresses outside of all pools, and an address in two pools belongs to the first.
   */
  readonly pools?: readonly SubnetPool[];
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
  readonly priority: number;
  /**
   * Which namespaces may name this Subnet in an IP of their own. Default: {"from":"Served"}.
   */
  readonly allowedNamespaces: SubnetAllowedNamespaces;
  /**
   * Which workloads keep their addresses while no pod runs. A pod of a StatefulSet keeps them until the StatefulSet is deleted or scaled below that pod. A stopped virtual machine keeps them until it is deleted. Default: "Never".
   */
  readonly retain: 'Never' | 'StatefulSets' | 'VirtualMachines' | 'StatefulSetsAndVirtualMachines';
  /**
   * Permits IPs with spec.virtual, whose addresses move between pods. If omitted, no namespace may have one here.
   */
  readonly virtualIPs?: SubnetVirtualIPs;
  /**
   * Quotas of this Subnet.
   */
  readonly limits?: SubnetLimits;
  /**
   * The highest rate of each pod, with or without a QoSPolicy, and whether QoSPolicies may mark packets. Default: {"marking":"Allowed"}.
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
   * Answers DHCPv4 and DHCPv6 requests of virtual machines and of pods that ask. Default: {"mode":"Disabled","leaseSeconds":3600}.
   */
  readonly dhcp: SubnetDhcp;
  /**
   * Stretches the Subnet to hosts behind VTEPs of the fabric, through the BGPPeers that announce it; needs OVN 26.03.
   */
  readonly evpn?: SubnetEVPN;
  /**
   * IPv6 router advertisements; addresses always come from an IP, never from SLAAC. Default: {"mode":"Disabled"}.
   */
  readonly routerAdvertisements: SubnetRouterAdvertisements;
}

/**
 * Where the physical network of an External Subnet is; optional for type Unmanaged.
 */
export interface SubnetPhysical {
  /**
   * The ProviderNetwork whose uplinks lead there.
   */
  readonly providerNetwork: string;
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
export interface SubnetPool {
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
export interface SubnetAllowedNamespaces {
  /**
   * Served permits the namespaces whose pods the Subnet serves. Selector permits the namespaces that the field selector matches. All permits every namespace, and None permits no namespace. Default: "Served".
   */
  readonly from: 'Served' | 'Selector' | 'All' | 'None';
  /**
   * The namespaces of from: Selector.
   */
  readonly selector?: LabelSelector;
}

/**
 * Permits IPs with spec.virtual, whose addresses move between pods. If omitted, no namespace may have one here.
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
   * How many IPs one namespace may have here. The default is no limit.
   */
  readonly addressesPerNamespace?: number;
}

/**
 * The highest rate of each pod, with or without a QoSPolicy, and whether QoSPolicies may mark packets.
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
   * Whether QoSPolicies may set the DSCP field of packets of pods here. Default: "Allowed".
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
   * The burst size in bits. The default is half a second at the full rate.
   */
  readonly burst?: string;
}

/**
 * How traffic leaves the Vpc.
 */
export interface SubnetEgress {
  /**
   * Distributed: each pod leaves by its own node; Centralized: through gateways; None: nothing leaves; Auto: Distributed where the Vpc has a nodeAttachment, else None. Default: "Auto".
   */
  readonly mode: 'Auto' | 'Distributed' | 'Centralized' | 'None';
  /**
   * The Gateways of mode Centralized: those that are Ready with the smallest priority share the flows.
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
   * All addresses of this Subnet of the same Vpc.
   */
  readonly subnet?: string;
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
export interface SubnetDhcp {
  /**
   * Whether requests are answered. Default: "Disabled".
   */
  readonly mode: 'Enabled' | 'Disabled';
  /**
   * The lease time in seconds. Default: 3600.
   */
  readonly leaseSeconds: number;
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
export interface SubnetEVPN {
  /**
   * The VXLAN network identifier that the fabric has for this network.
   */
  readonly vni: number;
}

/**
 * IPv6 router advertisements; addresses always come from an IP, never from SLAAC.
 */
export interface SubnetRouterAdvertisements {
  /**
   * Stateful and Stateless: addresses and options come by DHCPv6, never by SLAAC; Disabled: no advertisements. Default: "Disabled".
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * When the controller saw the last edit of the spec. Pods that started just before this time count as deployed together with the edit.
   */
  readonly editedAt?: string;
  /**
   * The VNI of spec.evpn, while it is in effect.
   */
  readonly vni?: number;
  /**
   * The name of the OVN logical switch.
   */
  readonly logicalSwitch?: string;
  /**
   * The ranges in effect; they follow spec.cidrs as soon as nothing is in the way of a wider range.
   */
  readonly cidrs?: readonly string[];
  /**
   * The wider ranges of the spec while they overlap something; the Subnet works on with cidrs.
   */
  readonly refusedCidrs?: readonly string[];
  /**
   * Ranges that the Subnet has outgrown; their network and broadcast addresses are not assigned, because older pods still have that prefix length.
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
   * The MTU of pods' interfaces here.
   */
  readonly mtu?: number;
  /**
   * How traffic leaves the Vpc now.
   */
  readonly egress?: SubnetEgressStatus;
  /**
   * The usage of the IPv4 range, without the addresses of pools.
   */
  readonly ipv4?: AddressUsage;
  /**
   * The usage of the IPv6 range, without the addresses of pools.
   */
  readonly ipv6?: AddressUsage;
  /**
   * The usage of each pool, in the order of spec.pools.
   */
  readonly pools?: readonly SubnetPoolUsage[];
  /**
   * Used and total addresses of the pools in one line, for example batch 20/20, db 3/10; of two families the one with fewer free addresses.
   */
  readonly poolsUsed?: string;
  /**
   * The namespaces that this Subnet serves.
   */
  readonly namespaces?: SubnetServedNamespaces;
}

/**
 * How traffic leaves the Vpc now.
 */
export interface SubnetEgressStatus {
  /**
   * The mode in effect.
   */
  readonly mode?: 'Distributed' | 'Centralized' | 'None';
  /**
   * The Gateways that carry it now.
   */
  readonly gateways?: readonly string[];
}

/**
 * The usage of the IPv4 range, without the addresses of pools.
 */
export interface AddressUsage {
  /**
   * Addresses that can be given: all of the range but network, broadcast, router and excluded ones.
   */
  readonly total?: string;
  /**
   * Addresses that IPs hold.
   */
  readonly used?: string;
  /**
   * Addresses that can be given now.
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
   * The usage of its IPv4 addresses.
   */
  readonly ipv4?: AddressUsage;
  /**
   * The usage of its IPv6 addresses.
   */
  readonly ipv6?: AddressUsage;
}

/**
 * The namespaces that this Subnet serves.
 */
export interface SubnetServedNamespaces {
  /**
   * How many namespaces it serves.
   */
  readonly serving?: number;
  /**
   * Namespaces that it selects but a Subnet of another Vpc serves.
   */
  readonly shadowed?: readonly SubnetShadowedNamespace[];
}

/**
 * A namespace and the Subnet that serves it instead.
 */
export interface SubnetShadowedNamespace {
  /**
   * The namespace.
   */
  readonly namespace: string;
  /**
   * The Subnet that serves it.
   */
  readonly by: string;
}

/**
 * The desired state, written by the network admin.
 */
export interface VpcClassSpec {
  /**
   * The ranges from which Subnets are allocated automatically. Each Subnet gets one range of each address family in this list.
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
   * Fields that are copied into each Vpc.
   */
  readonly vpc?: VpcClassVpc;
  /**
   * Fields that are copied into each Subnet.
   */
  readonly subnet?: VpcClassSubnet;
  /**
   * Fields that are copied into the Gateway of each claim. If omitted, claims have no Gateway.
   */
  readonly gateway?: VpcClassGateway;
  /**
   * A Vpc that holds the Subnets of all claims, which are then isolated from each other inside it. If omitted, each claim gets its own Vpc.
   */
  readonly sharedVpc?: string;
  /**
   * Who else may open connections into the Subnets in a shared Vpc.
   */
  readonly allowFrom?: readonly SubnetPeer[];
  /**
   * With Additional, the claims' Subnets serve only NetworkAttachments, and each pod's eth0 keeps its usual Subnet. The default is All.
   */
  readonly interfaces?: 'All' | 'Additional';
  /**
   * What claims may send and receive through the nodes; absent means nothing, and removing a grant takes effect at once.
   */
  readonly grants?: VpcClassGrants;
}

/**
 * A supply of automatic ranges.
 */
export interface VpcClassRange {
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
export interface VpcClassLimits {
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
export interface VpcClassVpc {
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
export interface VpcClassSubnet {
  /**
   * The highest rate of each pod, with or without a QoSPolicy, and whether QoSPolicies may mark packets. Default: {"marking":"Allowed"}.
   */
  readonly qos: SubnetQoS;
  /**
   * Answers DHCPv4 and DHCPv6 requests of virtual machines and of pods that ask. Default: {"mode":"Disabled","leaseSeconds":3600}.
   */
  readonly dhcp: SubnetDhcp;
  /**
   * Which workloads keep their addresses while no pod runs. A pod of a StatefulSet keeps them until the StatefulSet is deleted or scaled below that pod. A stopped virtual machine keeps them until it is deleted. Default: "Never".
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
 * Fields that are copied into the Gateway of each claim. If omitted, claims have no Gateway.
 */
export interface VpcClassGateway {
  /**
   * The outside of each Gateway.
   */
  readonly external: VpcClassExternal;
  /**
   * Which nodes may carry the traffic; they must also be Ready, allow gateways and be connected to the physical network. Default: {"replicas":2}.
   */
  readonly placement: GatewayPlacement;
  /**
   * Rates for the traffic with the outside. The default is no limit.
   */
  readonly qos?: OutsideQoS;
}

/**
 * The outside of each Gateway.
 */
export interface VpcClassExternal {
  /**
   * The External Subnet for new Gateways. Changing it does not move existing Gateways.
   */
  readonly subnet?: string;
  /**
   * Instead of subnet: traffic leaves with the address of the Gateway's active node, so no physical network is needed.
   */
  readonly nodeAddress?: boolean;
}

/**
 * Which nodes may carry the traffic; they must also be Ready, allow gateways and be connected to the physical network.
 */
export interface GatewayPlacement {
  /**
   * Selects nodes by their labels. The default is all.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The number of nodes that can carry the traffic, the active one included. Default: 2.
   */
  readonly replicas: number;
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
export interface OutsideQoS {
  /**
   * The limit for what comes from outside.
   */
  readonly ingress?: OutsideRateLimit;
  /**
   * The limit for what leaves.
   */
  readonly egress?: OutsideRateLimit;
}

/**
 * The limit for what comes from outside.
 */
export interface OutsideRateLimit {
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
 * What claims may send and receive through the nodes; absent means nothing, and removing a grant takes effect at once.
 */
export interface VpcClassGrants {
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
  readonly sharedServices?: VpcClassSharedServices;
}

/**
 * Lets a claim share Services of its namespace with these clients.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The number of granted claims.
   */
  readonly claims?: number;
  /**
   * The ranges of the claims that were deleted last; they are given out after all others.
   */
  readonly released?: readonly string[];
}

/**
 * The desired state, written by the team.
 */
export interface VpcClaimSpec {
  /**
   * The Subnets of the claim. The default is one Subnet named pods, which selects all pods and uses the egress path that the VpcClass offers.
   */
  readonly subnets?: readonly VpcClaimSubnet[];
  /**
   * Routes to pods or machines that forward, such as a VPN.
   */
  readonly routes?: readonly VpcClaimRoute[];
  /**
   * The VpcClaims to peer with. A peering works while both claims name each other.
   */
  readonly peers?: readonly VpcClaimPeer[];
  /**
   * The ranges and addresses that the controller has allocated. They are in the spec so that backups include them. Values that you write here count as a request.
   */
  readonly allocated?: VpcClaimAllocated;
  /**
   * Names of Services in this namespace that answer at their NodePorts, if the class grants exposedServices.
   */
  readonly exposedServices?: readonly string[];
  /**
   * Names of Services in this namespace that the clients in grants.sharedServices of the class can use.
   */
  readonly sharedServices?: readonly string[];
}

/**
 * One Subnet of a VpcClaim.
 */
export interface VpcClaimSubnet {
  /**
   * The Subnet gets the name NAMESPACE--CLAIM--NAME.
   */
  readonly name: string;
  /**
   * The pods that get eth0 here. If omitted, only IPs and NetworkAttachments use the Subnet.
   */
  readonly podSelector?: LabelSelector;
  /**
   * Of several Subnets that select a pod, the one with the smallest number gets it. The default is 500.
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
   * Gateway: pods leave through the claim's Gateway; Nodes: pods leave with the address of their own node, if the class grants nodeEgress; None: nothing leaves, and no floating address leads here; absent means that pods leave only by a floating address, or by their node in a shared Vpc.
   */
  readonly egress?: 'Gateway' | 'Nodes' | 'None';
  /**
   * The other Subnets of the claim that may open connections into this one. The default is no restriction inside the claim.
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
   * The network behind the next hops.
   */
  readonly destination: string;
  /**
   * The routers that the packets go to.
   */
  readonly nextHops: readonly string[];
}

/**
 * Another VpcClaim.
 */
export interface VpcClaimPeer {
  /**
   * Its namespace.
   */
  readonly namespace: string;
  /**
   * Its name.
   */
  readonly name: string;
  /**
   * The metadata.uid of the peer. If omitted, the peer is the first VpcClaim with this name that the controller sees.
   */
  readonly uid?: string;
}

/**
 * The ranges and addresses that the controller has allocated. They are in the spec so that backups include them. Values that you write here count as a request.
 */
export interface VpcClaimAllocated {
  /**
   * The ranges of each Subnet.
   */
  readonly subnets?: readonly VpcClaimRanges[];
  /**
   * The Gateway's addresses; a new Gateway gets them if they are free.
   */
  readonly addresses?: readonly string[];
  /**
   * The identities to which consent was given.
   */
  readonly peers?: readonly VpcClaimPeer[];
}

/**
 * The ranges of one Subnet of a VpcClaim.
 */
export interface VpcClaimRanges {
  /**
   * The name of the entry in subnets.
   */
  readonly name: string;
  /**
   * One range of each family.
   */
  readonly cidrs: readonly string[];
  /**
   * The router's address in each range. The default is the first one.
   */
  readonly gateways?: readonly string[];
}

/**
 * The observed state, written by the controller.
 */
export interface VpcClaimStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The claims to which this claim has given its consent, each with its uid. This copy of spec.allocated.peers survives kubectl replace.
   */
  readonly peers?: readonly VpcClaimPeer[];
  /**
   * The VpcClass.
   */
  readonly class?: string;
  /**
   * The name of the Vpc.
   */
  readonly vpc?: string;
  /**
   * The Subnets of the namespace and its limit, for kubectl get.
   */
  readonly subnetsUsed?: string;
  /**
   * The first range and the number of the others, for kubectl get.
   */
  readonly ranges?: string;
  /**
   * The Subnets.
   */
  readonly subnets?: readonly VpcClaimSubnetStatus[];
  /**
   * The External Subnet for floating addresses.
   */
  readonly externalSubnet?: string;
  /**
   * The addresses with which pods leave.
   */
  readonly addresses?: readonly string[];
  /**
   * The quotas for each namespace. Lowering a quota does not remove what a namespace already has.
   */
  readonly limits?: VpcClassLimits;
  /**
   * What was accepted last; it stays in force while an edit is refused.
   */
  readonly granted?: VpcClaimGrant;
}

/**
 * One Subnet of the claim.
 */
export interface VpcClaimSubnetStatus {
  /**
   * The name of the entry.
   */
  readonly name: string;
  /**
   * The name for IPs and NetworkAttachments.
   */
  readonly subnet: string;
  /**
   * Its ranges.
   */
  readonly cidrs: readonly string[];
  /**
   * The router's addresses.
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
 * What was accepted last; it stays in force while an edit is refused.
 */
export interface VpcClaimGrant {
  /**
   * The VpcClass.
   */
  readonly class: string;
  /**
   * The ranges of each Subnet.
   */
  readonly ranges: readonly VpcClaimRanges[];
  /**
   * The Subnets of the claim. The default is one Subnet named pods, which selects all pods and uses the egress path that the VpcClass offers.
   */
  readonly subnets?: readonly VpcClaimSubnet[];
  /**
   * Routes to pods or machines that forward, such as a VPN.
   */
  readonly routes?: readonly VpcClaimRoute[];
  /**
   * The VpcClaims to peer with. A peering works while both claims name each other.
   */
  readonly peers?: readonly VpcClaimPeer[];
  /**
   * Names of Services in this namespace that answer at their NodePorts, if the class grants exposedServices.
   */
  readonly exposedServices?: readonly string[];
  /**
   * Names of Services in this namespace that the clients in grants.sharedServices of the class can use.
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
   * Makes this a floating address of an External Subnet: a Gateway translates between it and the target's own address, in both directions.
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
   * The MAC address; absent means that the controller chooses one. Only that of a virtual machine can be changed.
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
   * How the pod gets this interface; only the controller writes it.
   */
  readonly attachment?: IPAttachment;
  /**
   * Rates for the traffic of a floating address with the outside. The default is no limit.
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
   * The kind of the target. Use IP to point a floating IP at a virtual IP. Only the controller may write Service, Gateway and Subnet.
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
 * How the pod gets this interface; only the controller writes it.
 */
export interface IPAttachment {
  /**
   * The NetworkAttachment that gives the pod the interface, or that chooses the device of eth0.
   */
  readonly name?: string;
  /**
   * On the IP of eth0: the additional interfaces that the pod gets together with it.
   */
  readonly interfaces?: readonly string[];
  /**
   * Destinations that the pod reaches through this interface.
   */
  readonly routes?: readonly PodRoute[];
  /**
   * What the interface is instead of a virtual Ethernet pair.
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
 * What the interface is instead of a virtual Ethernet pair.
 */
export interface PodDevice {
  /**
   * A virtual function of a NIC (SR-IOV) that a device plugin gives the pod, by the name of the resource that a container requests, for example vendor.com/vf.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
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
   * Where the running virtual machine is moving to; absent while it does not move.
   */
  readonly migration?: IPMigration;
  /**
   * The name of the OVN logical switch port, which is also the iface-id in Open vSwitch.
   */
  readonly port?: string;
  /**
   * The Gateway that answers for this address, if it is a floating one or Services use it, or through which a pod with a floating address answers.
   */
  readonly gateway?: string;
  /**
   * The Vpc into which this floating address leads.
   */
  readonly vpc?: string;
  /**
   * Who announced each address of a virtual IP last; an address that no selected pod holds is absent.
   */
  readonly holders?: readonly IPHolder[];
  /**
   * The pod's node, if it translates this floating address in place of the Gateway's active node.
   */
  readonly translatedOn?: string;
  /**
   * The Egresses that apply to this address, in the order in which they apply; at most the first 64.
   */
  readonly egresses?: readonly string[];
  /**
   * The pod's own addresses to which the Gateway translates this floating address.
   */
  readonly translatedTo?: readonly string[];
  /**
   * How the pod gets this interface; only the controller writes it.
   */
  readonly attachment?: IPAttachment;
}

/**
 * Where the running virtual machine is moving to; absent while it does not move.
 */
export interface IPMigration {
  /**
   * The node.
   */
  readonly node: string;
  /**
   * The pod that takes the machine over.
   */
  readonly pod: string;
}

/**
 * The holder of one address.
 */
export interface IPHolder {
  /**
   * The address.
   */
  readonly address: string;
  /**
   * The pod, or the one that runs the virtual machine.
   */
  readonly pod: string;
  /**
   * Its node.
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
   * The order among the Gateways that a Subnet names: the smaller number wins, equal ones share the flows. Default: 500.
   */
  readonly priority: number;
  /**
   * The External Subnet, and the addresses of the Gateway in it.
   */
  readonly external: GatewayExternal;
  /**
   * Which node translates floating IPs. With Centralized, the Gateway's active node does. With Distributed, the pod's node does, if that node has a dedicated NIC in the physical network and the pod is not an endpoint of a Service on this Gateway. Default: "Centralized".
   */
  readonly floatingAddresses: 'Centralized' | 'Distributed';
  /**
   * Which nodes may carry the traffic; they must also be Ready, allow gateways and be connected to the physical network. Default: {"replicas":2}.
   */
  readonly placement: GatewayPlacement;
  /**
   * Rate limits for the total traffic through the Gateway, including its floating IPs and Services. The default is no limit.
   */
  readonly qos?: OutsideQoS;
}

/**
 * The External Subnet, and the addresses of the Gateway in it.
 */
export interface GatewayExternal {
  /**
   * The External Subnet from which the Gateway gets its addresses.
   */
  readonly subnet?: string;
  /**
   * The Gateway's external addresses. The first address of each family is the router's own address, and the default for SNAT. If you omit a family that the External Subnet has, an address of that family is allocated.
   */
  readonly addresses?: readonly string[];
  /**
   * The physical routers that share the outgoing traffic. The default is spec.gateways of the External Subnet.
   */
  readonly nextHops?: readonly string[];
  /**
   * Whether the Gateway monitors these routers with BFD and avoids one that does not answer; they must have BFD sessions with the first address of the Gateway. Default: "Disabled".
   */
  readonly bfd: 'Enabled' | 'Disabled';
  /**
   * Instead of subnet: traffic leaves with the address of the Gateway's active node, so no physical network is needed.
   */
  readonly nodeAddress?: boolean;
}

/**
 * The observed state, written by the controller.
 */
export interface GatewayStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * Its addresses, the router's first; with external.nodeAddress, the InternalIPs of the active node.
   */
  readonly addresses?: readonly string[];
  /**
   * The node that carries the traffic now.
   */
  readonly activeNode?: string;
  /**
   * The permanent number of the link to the router of its Vpc, from which the addresses of that link follow.
   */
  readonly link?: number;
  /**
   * The number of standby nodes.
   */
  readonly standby?: number;
  /**
   * How many Subnets leave through it.
   */
  readonly subnets?: number;
  /**
   * The nodes on which it is placed, and those that are selected but cannot carry it.
   */
  readonly nodes?: readonly GatewayNode[];
}

/**
 * The state of one node.
 */
export interface GatewayNode {
  /**
   * The node.
   */
  readonly name: string;
  /**
   * Active: carries the traffic; Standby: ready to take over; Down: cannot carry it.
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
   * The Gateways, which must all belong to one Vpc. The Egress applies only to pods of that Vpc. The ready Gateways with the smallest priority share the traffic.
   */
  readonly gateways: readonly string[];
  /**
   * Whether packets leave with an address of the Gateway; with Disabled they keep the pod's own address, to which hosts outside can then connect. Default: "Enabled".
   */
  readonly snat: 'Enabled' | 'Disabled';
  /**
   * A LoadBalancer Service that one of the Gateways serves. The pods leave with its external addresses, and follow them when they change.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * The Vpc whose pods leave through the Gateways; absent until a Gateway has carried the traffic for the first time.
   */
  readonly vpc?: string;
  /**
   * The Gateways that carry the traffic now.
   */
  readonly gateways?: readonly string[];
  /**
   * The source addresses.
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
   * The number of selected pods that leave by another path, for example because another Egress has a smaller priority.
   */
  readonly shadowed?: number;
}

/**
 * The desired state, written by the user.
 */
export interface NetworkAttachmentSpec {
  /**
   * The pods of this namespace, by their labels; {} selects all.
   */
  readonly podSelector: LabelSelector;
  /**
   * The name of the additional interface in the pod, for example net1. With eth0, the NetworkAttachment only chooses the device of the pod's first interface.
   */
  readonly interface: string;
  /**
   * The Subnet of the additional interface, in any Vpc. The Subnet's allowedNamespaces must include this namespace.
   */
  readonly subnet?: string;
  /**
   * The order among NetworkAttachments that give a pod the same interface: the smaller number wins. Default: 500.
   */
  readonly priority: number;
  /**
   * WithPod: the pod has the interface from the start; OnRequest: it gets the interface through Multus, for which the controller writes a NetworkAttachmentDefinition of the same name. Default: "WithPod".
   */
  readonly provision: 'WithPod' | 'OnRequest';
  /**
   * Destinations that the pod reaches through this interface, besides its Subnet.
   */
  readonly routes?: readonly PodRoute[];
  /**
   * Services of this namespace, without a selector, whose endpoints are this interface of the pods; the controller writes their EndpointSlices.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * When the controller saw the last edit of the spec. Pods that started just before this time count as deployed together with the edit.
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
   * Pods that have the interface.
   */
  readonly attached?: number;
  /**
   * Running pods without the interface, because they are older than this object; recreate them to add it.
   */
  readonly pending?: number;
  /**
   * Pods that get this interface from another NetworkAttachment.
   */
  readonly shadowed?: number;
}

/**
 * The desired state, written by the user; limits apply to each pod separately, and a pod never exceeds its Subnet's limit.
 */
export interface QoSPolicySpec {
  /**
   * The pods of this namespace, by their labels; {} selects all.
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
   * Limits and marks for part of the traffic, which then does not count against ingress and egress; the first matching rule applies.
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
   * The burst size in bits. The default is half a second at the full rate.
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
   * The burst size in bits. The default is half a second at the full rate.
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
   * The peers' ranges. The default is every peer.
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
   * The burst size in bits. The default is half a second at the full rate.
   */
  readonly burst?: string;
  /**
   * No limit except the Subnet's.
   */
  readonly unlimited?: boolean;
  /**
   * The DSCP value that packets get; Egress only.
   */
  readonly dscp?: number;
}

/**
 * The observed state, written by the controller.
 */
export interface QoSPolicyStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The pods that it selects.
   */
  readonly pods?: QoSPolicyPods;
}

/**
 * The pods that it selects.
 */
export interface QoSPolicyPods {
  /**
   * How many pods it selects.
   */
  readonly selected?: number;
  /**
   * How many of them another policy of the same priority governs.
   */
  readonly shadowed?: number;
}

/**
 * The desired state, written by the user.
 */
export interface SecurityGroupSpec {
  /**
   * Selects pods of this namespace; an empty selector selects all, absent means none.
   */
  readonly podSelector?: LabelSelector;
  /**
   * The interfaces of the selected pods that are members. The default is eth0.
   */
  readonly interfaces?: readonly string[];
  /**
   * Selects IPs of this namespace by the labels of the IP objects, for example those of virtual machines. The default is none.
   */
  readonly ipSelector?: LabelSelector;
  /**
   * The connections that members accept. The default is none.
   */
  readonly ingress?: readonly SecurityGroupRule[];
  /**
   * The connections that members may open: an empty list allows none, absent means that the group does not limit them.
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
   * The other ends of the connections. The default is everybody.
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
   * The name of a SecurityGroup, whose members are the peers, if they are in the same Vpc or in a peered one.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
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
   * The pods of this namespace, by their labels; {} selects all.
   */
  readonly podSelector: LabelSelector;
  /**
   * The direction of the copied packets, seen from the pods: Ingress is what they receive. Default: "Both".
   */
  readonly direction: 'Ingress' | 'Egress' | 'Both';
  /**
   * Where the copies go: exactly one of its fields.
   */
  readonly sink: MirrorSessionSink;
  /**
   * How long the session runs, in seconds after status.startedAt. You can change the value while the session runs, and after it has expired. Default: 3600.
   */
  readonly expiresAfterSeconds: number;
}

/**
 * Where the copies go: exactly one of its fields.
 */
export interface MirrorSessionSink {
  /**
   * An interface on the pods' nodes, which tcpdump shows; needs spec.mirroring.nodeInterfaces of the NetworkConfig.
   */
  readonly nodeInterface?: MirrorSessionNodeInterface;
  /**
   * A pod of this namespace.
   */
  readonly pod?: MirrorSessionPod;
  /**
   * A collector that takes GRE; needs spec.mirroring.collectors of the NetworkConfig.
   */
  readonly gre?: MirrorSessionGre;
  /**
   * A collector that takes ERSPAN; needs spec.mirroring.collectors of the NetworkConfig.
   */
  readonly erspan?: MirrorSessionErspan;
}

/**
 * An interface on the pods' nodes, which tcpdump shows; needs spec.mirroring.nodeInterfaces of the NetworkConfig.
 */
export interface MirrorSessionNodeInterface {
  /**
   * The interface's name, which no other session has. Default: "mirror0".
   */
  readonly name: string;
}

/**
 * A pod of this namespace.
 */
export interface MirrorSessionPod {
  /**
   * The pod's name.
   */
  readonly name: string;
}

/**
 * A collector that takes GRE; needs spec.mirroring.collectors of the NetworkConfig.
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
 * A collector that takes ERSPAN; needs spec.mirroring.collectors of the NetworkConfig.
 */
export interface MirrorSessionErspan {
  /**
   * The collector's address.
   */
  readonly remote: string;
  /**
   * The ERSPAN session, which the collector sees; sessions to one collector need different ones. Default: 1.
   */
  readonly index: number;
}

/**
 * The observed state, written by the controller.
 */
export interface MirrorSessionStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * When it began.
   */
  readonly startedAt?: string;
  /**
   * When it ends.
   */
  readonly expiresAt?: string;
  /**
   * How many pods it mirrors.
   */
  readonly pods?: number;
  /**
   * The nodes of these pods, the first 16.
   */
  readonly nodes?: readonly string[];
  /**
   * How many nodes these pods are on.
   */
  readonly nodeCount?: number;
  /**
   * The destination of the copies, in readable form.
   */
  readonly sink?: string;
  /**
   * What copies the packets; absent while nothing is copied.
   */
  readonly mechanism?: 'OpenVSwitch';
  /**
   * How the nodes send copies to the node of the sink pod.
   */
  readonly relay?: MirrorSessionRelay;
}

/**
 * How the nodes send copies to the node of the sink pod.
 */
export interface MirrorSessionRelay {
  /**
   * The node of the sink pod.
   */
  readonly node: string;
  /**
   * The address of that node's tunnels.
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
   * The External Subnet that the addresses come from; a Gateway of the Service's Vpc on this Subnet serves them.
   */
  readonly subnet?: string;
  /**
   * The pool's ranges in CIDR notation. Every address in them may be assigned.
   */
  readonly cidrs?: readonly string[];
  /**
   * Single addresses, or the first and last of a range.
   */
  readonly ranges?: readonly string[];
  /**
   * The Services that may have an address from here, by their labels. The default is all.
   */
  readonly serviceSelector?: LabelSelector;
  /**
   * The namespaces whose Services may have an address from here, by their labels. The default is all.
   */
  readonly namespaceSelector?: LabelSelector;
  /**
   * Whether the pool serves only Services whose spec.loadBalancerClass is subnetes.io/pool. If omitted, it also serves Services without a class.
   */
  readonly requireLoadBalancerClass?: boolean;
  /**
   * What one namespace may take from cidrs and ranges. The default is no limit.
   */
  readonly limits?: LoadBalancerIPPoolLimits;
}

/**
 * What one namespace may take from cidrs and ranges. The default is no limit.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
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
   * The networks and ranges from which Services get addresses; they stay while an edit of the spec is refused.
   */
  readonly ranges?: readonly string[];
}

/**
 * The desired state, written by the network admin.
 */
export interface ProviderNetworkSpec {
  /**
   * Routers have static routes to the active nodes of routed Gateways, so these are Ready without a BGPPeer.
   */
  readonly staticRoutes?: boolean;
  /**
   * The nodes' NICs in this network: the first entry that selects a node applies, and a node that no entry selects is not connected.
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
   * The nodes, by their labels. The default is all.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The NIC.
   */
  readonly interface?: string;
  /**
   * Gateways use the node's own routing instead of a NIC, and a BGPPeer announces their addresses.
   */
  readonly routed?: boolean;
  /**
   * The node keeps this NIC with its addresses, and Gateways share it; without this field the NIC belongs to the ProviderNetwork alone.
   */
  readonly shared?: boolean;
}

/**
 * The observed state, written by the controller.
 */
export interface ProviderNetworkStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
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
   * Nodes that are selected and not connected.
   */
  readonly failing?: readonly ProviderNetworkFailure[];
}

/**
 * How many nodes are connected.
 */
export interface ProviderNetworkNodes {
  /**
   * Nodes that are selected.
   */
  readonly total?: number;
  /**
   * Nodes whose bridge and NIC are in place.
   */
  readonly ready?: number;
}

/**
 * A node and why it is not connected.
 */
export interface ProviderNetworkFailure {
  /**
   * The node.
   */
  readonly node: string;
  /**
   * The state that the NodeNetwork shows.
   */
  readonly reason?: string;
}

/**
 * The desired state, written by the network admin.
 */
export interface BGPPeerSpec {
  /**
   * The nodes, by their labels. The default is all.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The AS number of the nodes, unless a NodeNetwork has its own.
   */
  readonly localASN: number;
  /**
   * The routers with which each of the nodes has a session.
   */
  readonly routers: readonly BGPRouter[];
  /**
   * The key of the Secret bgp-passwords in subnetes-system that holds the sessions' password (TCP MD5). The default is none.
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
   * The prefixes that the nodes announce. A prefix gets the attributes of the first entry that covers it.
   */
  readonly announce?: readonly BGPAnnouncement[];
  /**
   * The maximum number of routes of one address family that a session accepts. A session that exceeds it is closed for a minute. The default is 150000.
   */
  readonly maxLearnt?: number;
  /**
   * The nodes also accept the routes to exactly these networks, so 0.0.0.0/0 means only the default route.
   */
  readonly learnExactly?: readonly string[];
  /**
   * The nodes accept routes inside these networks, for traffic that leaves their Vpcs. The default is none.
   */
  readonly learn?: readonly string[];
}

/**
 * One router, by exactly one of address, interface and defaultGateway.
 */
export interface BGPRouter {
  /**
   * The router's address; the session carries routes of this family.
   */
  readonly address?: string;
  /**
   * The node's NIC at whose other end the router is (BGP unnumbered); the session carries both families.
   */
  readonly interface?: string;
  /**
   * The next hop of each node's own default route in this family.
   */
  readonly defaultGateway?: 'IPv4' | 'IPv6';
  /**
   * The router's AS number. If it equals the node's AS number, the session is iBGP. If omitted, the router may have any AS number except the node's.
   */
  readonly asn?: number;
  /**
   * How many hops away the router may be. If omitted, it is a neighbour.
   */
  readonly maxHops?: number;
}

/**
 * What to announce, by exactly one of loadBalancerIPPool, subnet and cidr.
 */
export interface BGPAnnouncement {
  /**
   * The addresses that Services have from this pool.
   */
  readonly loadBalancerIPPool?: string;
  /**
   * The ranges of this Subnet.
   */
  readonly subnet?: string;
  /**
   * The addresses in this network that another controller gave to Services of type LoadBalancer.
   */
  readonly cidr?: string;
  /**
   * Each node also announces the addresses of its own pods in the Subnet.
   */
  readonly hostRoutes?: boolean;
  /**
   * The communities of these routes.
   */
  readonly communities?: readonly string[];
  /**
   * The local preference of these routes, which only iBGP routers get.
   */
  readonly localPreference?: number;
  /**
   * How many more times the node's AS number stands in the path that eBGP routers get.
   */
  readonly prepend?: number;
}

/**
 * The observed state, written by the controller.
 */
export interface BGPPeerStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
   */
  readonly printed?: {
    readonly [k: string]: string;
  };
  /**
   * How many nodes are selected.
   */
  readonly nodes?: number;
  /**
   * How many sessions are established, of how many, for example 5/6.
   */
  readonly sessions?: string;
  /**
   * How many different prefixes the established sessions carry.
   */
  readonly announced?: number;
  /**
   * The largest number of routes that one node has accepted.
   */
  readonly learnt?: number;
  /**
   * The first of the prefixes that the nodes are to announce.
   */
  readonly prefixes?: readonly string[];
  /**
   * The first of the sessions that have a problem.
   */
  readonly failing?: readonly BGPPeerFailure[];
  /**
   * The pools and Subnets of spec.announce that are in effect, which agents read.
   */
  readonly announcements?: readonly BGPAnnouncementStatus[];
}

/**
 * A session and its problem.
 */
export interface BGPPeerFailure {
  /**
   * The node.
   */
  readonly node: string;
  /**
   * The router, as the spec names it.
   */
  readonly router: string;
  /**
   * The reason; absent while the node has not reported.
   */
  readonly reason?: string;
  /**
   * Whether the node has lost its agent, and has a speaker that then makes its routes a last resort.
   */
  readonly lastResort?: boolean;
}

/**
 * One pool or Subnet.
 */
export interface BGPAnnouncementStatus {
  /**
   * The pool.
   */
  readonly loadBalancerIPPool?: string;
  /**
   * The Subnet.
   */
  readonly subnet?: string;
  /**
   * Its networks and ranges.
   */
  readonly ranges: readonly string[];
  /**
   * Nodes: the selected nodes announce it; Gateways: only a node on which a routed Gateway is active does.
   */
  readonly from: 'Nodes' | 'Gateways';
  /**
   * The VNI of a Subnet that is stretched by EVPN.
   */
  readonly vni?: number;
  /**
   * The routed Gateways that carry a Subnet of pods.
   */
  readonly gateways?: readonly string[];
  /**
   * The addresses of the Gateways that routers are to send to; absent means the node itself.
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
   * The nodes that export, by their labels. The default is all.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * What the nodes export. Traffic, the default, exports the forwarded flows. PolicyDecisions exports the connections that policies allow and the packets that they drop, with a number that the command subnetes decisions translates into the policy's name.
   */
  readonly content?: 'Traffic' | 'PolicyDecisions';
  /**
   * Exports only the traffic of pods in these Vpcs. With the content Traffic, the nodes must then copy every packet of these pods. If omitted, the nodes export all traffic that they forward.
   */
  readonly vpcs?: readonly string[];
  /**
   * The sampling rate: one of this many packets is sampled. The default is 400 for Traffic, and 1 for PolicyDecisions. Sampling every packet of Traffic is expensive.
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
   * Its address, which the nodes reach.
   */
  readonly address: string;
  /**
   * Its UDP port, for example 4739 for IPFIX, 6343 for sFlow and 2055 for NetFlow.
   */
  readonly port: number;
}

/**
 * The observed state, written by the controller.
 */
export interface FlowExportStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * How many nodes export.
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
   * Denied: no Gateway is placed on this node, for example during maintenance. The default is Allowed.
   */
  readonly gateway?: 'Allowed' | 'Denied';
  /**
   * The node's own uplinks of ProviderNetworks, which go before those that the ProviderNetworks name.
   */
  readonly providerNetworks?: readonly NodeNetworkUplink[];
  /**
   * The node's own settings for BGP.
   */
  readonly bgp?: NodeNetworkBGPSettings;
  /**
   * Enabled: Open vSwitch hands flows to NICs that can forward them, from its next start on. The default is Disabled, unless an administrator has configured Open vSwitch otherwise.
   */
  readonly hardwareOffload?: 'Enabled' | 'Disabled';
  /**
   * Makes the bundled Open vSwitch of this node forward with DPDK; adding or removing it interrupts the node's pods, so drain the node first.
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
   * The ProviderNetwork.
   */
  readonly name: string;
  /**
   * The node's NIC.
   */
  readonly interface: string;
  /**
   * The node keeps this NIC with its addresses, and Gateways share it; without this field the NIC belongs to the ProviderNetwork alone.
   */
  readonly shared?: boolean;
}

/**
 * The node's own settings for BGP.
 */
export interface NodeNetworkBGPSettings {
  /**
   * The node's AS number, which goes before that of its BGPPeers.
   */
  readonly localASN?: number;
}

/**
 * Makes the bundled Open vSwitch of this node forward with DPDK; adding or removing it interrupts the node's pods, so drain the node first.
 */
export interface NodeNetworkDPDK {
  /**
   * The numbers of the CPUs that poll for packets, each with one thread.
   */
  readonly cores: readonly number[];
  /**
   * The memory for packets on each NUMA node that has one of the cores. The default is an equal share of dpdk.memoryGiB of the installation.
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
   * The prefix length with which the NIC gets spec.tunnel.address.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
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
   * The node's end of the tunnels as it is in effect.
   */
  readonly tunnel?: NodeNetworkTunnelStatus;
  /**
   * The node's part in encryption; absent while that is off.
   */
  readonly encryption?: NodeNetworkEncryption;
  /**
   * The node's VXLAN device of the hybrid overlay, once it works.
   */
  readonly hybridOverlay?: NodeNetworkHybridOverlay;
  /**
   * True while the node waits for the NetworkConfig and has never had tunnels, so that encryption can begin in Enforced.
   */
  readonly awaitsTunnels?: boolean;
  /**
   * The versions of what runs on the node.
   */
  readonly versions?: NodeNetworkVersions;
  /**
   * System: the kernel forwards packets; Userspace: ovs-vswitchd does.
   */
  readonly datapath?: 'System' | 'Userspace';
  /**
   * How Open vSwitch runs now; RestartNeeded: it applies spec.hardwareOffload when it is restarted; absent while the spec says nothing.
   */
  readonly hardwareOffload?: 'Enabled' | 'Disabled' | 'RestartNeeded';
  /**
   * How Open vSwitch uses DPDK; absent while it does not.
   */
  readonly dpdk?: NodeNetworkDPDKStatus;
  /**
   * The permanent number from which the node's addresses in Vpcs with servicesForNodes follow; the controller writes it.
   */
  readonly serviceLink?: number;
  /**
   * True if a chained CNI plugin on the node limits pods by their bandwidth annotations; absent otherwise.
   */
  readonly bandwidthPlugin?: boolean;
  /**
   * Whether probes reach pods of Vpcs without nodeAttachment, or what the node lacks for that; absent while no such pod has probes.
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
   * The node's bridges of ProviderNetworks.
   */
  readonly providerNetworks?: readonly NodeNetworkProviderNetwork[];
  /**
   * The node's part in links to other clusters; absent unless it is a border node.
   */
  readonly border?: NodeNetworkBorder;
  /**
   * Addresses of External Subnets that hosts on the physical network have, so that no pod gets them.
   */
  readonly foreignAddresses?: readonly NodeNetworkForeignAddress[];
  /**
   * Networks and addresses that the node itself uses, which a Subnet of a Vpc with a nodeAttachment must not overlap; absent while the agent is of an older version.
   */
  readonly hostNetworks?: readonly NodeNetworkHostNetwork[];
  /**
   * Why other nodes should take over this node's Gateways, links to other clusters and announcements.
   */
  readonly trafficFaults?: readonly ('SwitchDown' | 'TunnelsBroken' | 'NoIPv4Session' | 'NoIPv6Session')[];
  /**
   * The node's BGP sessions, while a BGPPeer selects it.
   */
  readonly bgp?: NodeNetworkBGP;
  /**
   * The FlowExports that this node follows.
   */
  readonly flowExports?: readonly NodeNetworkFlowExport[];
  /**
   * The node's part of the MirrorSessions that have pods or their sink here.
   */
  readonly mirrors?: readonly NodeNetworkMirror[];
  /**
   * The node's ports in Vpcs with a nodeAttachment.
   */
  readonly attachments?: readonly NodeNetworkAttachment[];
}

/**
 * The node's end of the tunnels as it is in effect.
 */
export interface NodeNetworkTunnelStatus {
  /**
   * The address that tunnels use.
   */
  readonly address?: string;
  /**
   * The encapsulation.
   */
  readonly encapsulation?: 'Geneve' | 'VXLAN';
  /**
   * The MTU of the interface that has the address.
   */
  readonly mtu?: number;
}

/**
 * The node's part in encryption; absent while that is off.
 */
export interface NodeNetworkEncryption {
  /**
   * The phase that the node has applied.
   */
  readonly phase?: 'Starting' | 'Enforced' | 'Opening' | 'Stopping';
  /**
   * The revision in the status of the NetworkConfig that the node has applied.
   */
  readonly revision?: number;
  /**
   * The node's public keys, the oldest first.
   */
  readonly keys?: readonly NodeNetworkKey[];
  /**
   * A digest of the newest keys of all Ready nodes, once the node encrypts to all of them; only while encryption starts or keys are replaced.
   */
  readonly confirmed?: string;
  /**
   * The first Ready nodes to which this node has no working encrypted path.
   */
  readonly unreached?: readonly string[];
  /**
   * How many such nodes there are.
   */
  readonly unreachedCount?: number;
  /**
   * The first Ready node whose new key has had no handshake for 20 seconds; only while keys are replaced.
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
   * The generation that the key belongs to.
   */
  readonly generation: number;
  /**
   * The public key of WireGuard, in Base64.
   */
  readonly publicKey: string;
}

/**
 * The node's VXLAN device of the hybrid overlay, once it works.
 */
export interface NodeNetworkHybridOverlay {
  /**
   * The address from which it sends.
   */
  readonly address: string;
  /**
   * Its MAC address.
   */
  readonly mac: string;
  /**
   * The node's range.
   */
  readonly cidr: string;
  /**
   * The VXLAN network identifier.
   */
  readonly vni: number;
}

/**
 * The versions of what runs on the node.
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
   * The CPUs that poll for packets; absent if Open vSwitch is not the bundled one.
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
   * The ProviderNetwork.
   */
  readonly name: string;
  /**
   * The node's NIC.
   */
  readonly interface?: string;
  /**
   * The Open vSwitch bridge.
   */
  readonly bridge?: string;
  /**
   * Whether it is in effect.
   */
  readonly state?: 'Ready' | 'LinkDown' | 'InterfaceNotFound' | 'InterfaceInUse' | 'RolledBack';
  /**
   * Why it is not Ready.
   */
  readonly message?: string;
}

/**
 * The node's part in links to other clusters; absent unless it is a border node.
 */
export interface NodeNetworkBorder {
  /**
   * Its public key of WireGuard for these links, in Base64.
   */
  readonly publicKey?: string;
  /**
   * Why the node cannot encrypt these links.
   */
  readonly problem?: string;
  /**
   * The VpcPeerings whose bridge is in place.
   */
  readonly peerings: readonly NodeNetworkPeering[];
}

/**
 * One VpcPeering on this node.
 */
export interface NodeNetworkPeering {
  /**
   * The VpcPeering.
   */
  readonly name: string;
  /**
   * The border nodes of the other cluster whose BFD session is up.
   */
  readonly reached: readonly string[];
  /**
   * True while the bridge has a tunnel outside of WireGuard.
   */
  readonly clear?: boolean;
  /**
   * True once the node has had a session, or none, for five seconds.
   */
  readonly settled?: boolean;
}

/**
 * One address.
 */
export interface NodeNetworkForeignAddress {
  /**
   * The Subnet.
   */
  readonly subnet: string;
  /**
   * The address.
   */
  readonly address: string;
  /**
   * The MAC address of the host.
   */
  readonly mac: string;
  /**
   * Since when this is known.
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
   * Connected: one of the node's interfaces is in this network; Routed: the node reaches it through a router; NextHop: such a router; APIServer and Database: an address of the API server or of an OVN database.
   */
  readonly use: 'Connected' | 'Routed' | 'NextHop' | 'APIServer' | 'Database';
  /**
   * The node's interface that leads there.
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
   * The sessions.
   */
  readonly sessions: readonly NodeNetworkBGPSession[];
  /**
   * The first of the prefixes that the node announces.
   */
  readonly prefixes?: readonly string[];
}

/**
 * One session.
 */
export interface NodeNetworkBGPSession {
  /**
   * The BGPPeer.
   */
  readonly peer: string;
  /**
   * The router, as the BGPPeer names it.
   */
  readonly router: string;
  /**
   * Whether the session is established.
   */
  readonly state: 'Established' | 'Down';
  /**
   * When it was established, in the form of RFC 3339.
   */
  readonly since?: string;
  /**
   * Whether the router answers BFD; absent without BFD.
   */
  readonly bfd?: 'Up' | 'Down';
  /**
   * How many prefixes the router was sent.
   */
  readonly announced?: number;
  /**
   * Whether the speaker makes its routes a last resort when it loses its agent.
   */
  readonly yields?: boolean;
  /**
   * How many of the router's routes were accepted.
   */
  readonly learnt?: number;
  /**
   * What is wrong.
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
   * The cause and the cure.
   */
  readonly message?: string;
}

/**
 * One FlowExport on this node.
 */
export interface NodeNetworkFlowExport {
  /**
   * The FlowExport.
   */
  readonly name: string;
  /**
   * Whether Open vSwitch exports for it.
   */
  readonly state: 'Ready' | 'Pending' | 'Failed';
  /**
   * Why it exports nothing.
   */
  readonly message?: string;
}

/**
 * The node's part of one MirrorSession.
 */
export interface NodeNetworkMirror {
  /**
   * The MirrorSession, as namespace/name; NetworkConfig/default stands for the mirror of the whole node.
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
   * The Vpc.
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
   * The router's addresses in the join network.
   */
  readonly gateways?: readonly string[];
}

/**
 * What the agent learned.
 */
export interface NodeNamesSpec {
  /**
   * The addresses by domain name, as policies write the name; absent while the node does not forward DNS queries.
   */
  readonly names?: {
    /**
     * The addresses of one domain name.
     */
    readonly [k: string]: readonly string[];
  };
  /**
   * Addresses whose time is over, by domain name: connections to them go on, and new ones are not allowed.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The revision of the northbound database (NB_Global.nb_cfg) that holds these addresses, which the node needs before the agent lets answers go.
   */
  readonly revision?: number;
}

/**
 * What the node's agent reported and the controller accepted.
 */
export interface NodeKeySpec {
  /**
   * The address of the node's tunnels.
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
   * The generation that the key belongs to.
   */
  readonly generation: number;
  /**
   * The public key of WireGuard, in Base64.
   */
  readonly publicKey: string;
}

/**
 * Not used.
 */
export interface NodeKeyStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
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
   * The least time between two reports, in milliseconds.
   */
  readonly intervalMilliseconds: number;
  /**
   * The uid of the Inspection that began to watch last; at each change, the agent reports the connections that its pods have open.
   */
  readonly newestReader?: string;
}

/**
 * The last report, written by the agent.
 */
export interface NodeFlowsStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * Whether the agent receives packets from Open vSwitch.
   */
  readonly listening?: boolean;
  /**
   * How often the agent has stopped receiving packets, by a restart of its own or of Open vSwitch.
   */
  readonly interruptions?: number;
  /**
   * The number of first packets so far, including those that were left out.
   */
  readonly total?: number;
  /**
   * The headers of the first packets since the report before, as JSON in gzip and base64.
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
   * Enabled: WireGuard encrypts the tunnels between the nodes. The default is Disabled.
   */
  readonly encryption?: 'Enabled' | 'Disabled';
  /**
   * Plain VXLAN to nodes that run no OVN, such as Windows nodes, and to other endpoints. The default is none.
   */
  readonly hybridOverlay?: HybridOverlay;
  /**
   * The name by which other clusters know this one; RemoteClusters need it.
   */
  readonly clusterName?: string;
  /**
   * The MTU of the network between the nodes, including tunnel headers. If omitted, the agents detect it.
   */
  readonly mtu?: number;
  /**
   * The ranges of the Subnet named default, which the controller creates once; at most one of each family. To widen them or add a family later, edit spec.cidrs of that Subnet. Default: ["10.244.0.0/16","fd00:10:244::/64"].
   */
  readonly podCidrs: readonly string[];
  /**
   * The ranges of the nodes' addresses in Vpcs whose nodeAttachment names none, at most one of each family. Default: ["100.64.0.0/16","fd00:100:64::/112"].
   */
  readonly joinCidrs: readonly string[];
  /**
   * Destinations that pods of attached Vpcs reach through their own node, whichever way they leave otherwise; absent means 169.254.0.0/18, 169.254.116.108/32 and fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128, for NodeLocal DNSCache, the host DNS of Talos and Istio's ambient mode.
   */
  readonly nodeLocalCidrs?: readonly string[];
  /**
   * The ranges of all ServiceCIDRs of the cluster, which no attached Subnet may overlap.
   */
  readonly serviceCidrs?: readonly string[];
  /**
   * How long a released address is not reused, in seconds, unless no other address is free. Default: 30.
   */
  readonly quarantineSeconds: number;
  /**
   * With Strict, policies also apply to clients that a node forwards from NodePorts and hostPorts, and treat all addresses of a node alike. If omitted, status.policyEnforcement applies, or Legacy if the status has no value.
   */
  readonly policyEnforcement?: 'Strict' | 'Legacy';
  /**
   * How strict enforcement reads a range in a policy that is wider than the join network. Exact: the range matches a node only if it contains an address of the Node object. Legacy: the range matches every node. If absent, status.policyRanges applies, or else Legacy.
   */
  readonly policyRanges?: 'Exact' | 'Legacy';
  /**
   * What happens to a pod that started at most two minutes before its Subnet, VpcClaim, fixed address or NetworkAttachment. Evict: the controller evicts the pod if a workload will replace it. Report: conditions and events only name the pod. If absent, status.misplacedPods applies.
   */
  readonly misplacedPods?: 'Evict' | 'Report';
  /**
   * Whether each agent watches only the IP objects and EndpointSlices that its node needs. The controller labels Services for this purpose. If omitted, the feature is on in clusters with 100 or more nodes.
   */
  readonly narrowWatches?: 'Enabled' | 'Disabled';
  /**
   * The maximum number of tracked connections for each pod interface, on the kernel's datapath. 0 means no limit. If omitted, a limit applies only while the node's conntrack table is nearly full.
   */
  readonly connectionsPerPod?: number;
  /**
   * The clusterServices of Vpcs that do not set the field. The default is none.
   */
  readonly clusterServices?: readonly ServiceName[];
  /**
   * The cluster's DNS server, from whose answers policies with domain names learn addresses. Default: {"service":{"namespace":"kube-system","name":"kube-dns"},"retentionSeconds":3600}.
   */
  readonly dns: NetworkConfigDns;
  /**
   * The minutes for which the controller keeps connections for subnetes flows --since. If omitted, connections are observed only while somebody watches.
   */
  readonly flowHistoryMinutes?: number;
  /**
   * How fast nodes detect a failed gateway node; one setting for the whole cluster. Default: {"minRxMilliseconds":300,"minTxMilliseconds":300,"multiplier":3}.
   */
  readonly bfd: NetworkConfigBfd;
  /**
   * Which destinations MirrorSessions may copy to, besides pods of their own namespace, and which nodes mirror all their pods. Default: {"nodeInterfaces":"Denied"}.
   */
  readonly mirroring: NetworkConfigMirroring;
  /**
   * Where the OVN databases are. The default is the controller's and agents' own settings.
   */
  readonly database?: NetworkConfigDatabase;
}

/**
 * Plain VXLAN to nodes that run no OVN, such as Windows nodes, and to other endpoints. The default is none.
 */
export interface HybridOverlay {
  /**
   * The network plugin of the foreign nodes, whose Node annotations the controller reads and writes. If omitted, the hybrid overlay connects only the listed endpoints.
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
   * Allowed: the hybrid overlay, which is never encrypted, may be used together with encryption. The default is Denied.
   */
  readonly clearTraffic?: 'Allowed' | 'Denied';
}

/**
 * One VXLAN endpoint.
 */
export interface HybridOverlayEndpoint {
  /**
   * The name of the endpoint in messages.
   */
  readonly name: string;
  /**
   * The IPv4 address to which nodes send VXLAN, and from which they accept it.
   */
  readonly address: string;
  /**
   * The MAC address of the endpoint's router in the VNI.
   */
  readonly mac: string;
  /**
   * The IPv4 ranges behind the endpoint, inside the shared Subnet.
   */
  readonly cidrs: readonly string[];
}

/**
 * The cluster's DNS server, from whose answers policies with domain names learn addresses.
 */
export interface NetworkConfigDns {
  /**
   * The Service of the DNS server. Default: {"namespace":"kube-system","name":"kube-dns"}.
   */
  readonly service: ServiceName;
  /**
   * The clusterDomain of the kubelets, for the search domains that virtual machines get by DHCP; absent means cluster.local.
   */
  readonly clusterDomain?: string;
  /**
   * How many seconds a policy allows an address after the last DNS response that contained it. If the response's TTL is longer, the TTL applies. Default: 3600.
   */
  readonly retentionSeconds: number;
}

/**
 * How fast nodes detect a failed gateway node; one setting for the whole cluster.
 */
export interface NetworkConfigBfd {
  /**
   * The shortest interval between two received packets, in milliseconds. Default: 300.
   */
  readonly minRxMilliseconds: number;
  /**
   * The shortest interval between two sent packets, in milliseconds. Default: 300.
   */
  readonly minTxMilliseconds: number;
  /**
   * The number of missed packets after which a node counts as failed. Default: 3.
   */
  readonly multiplier: number;
}

/**
 * Which destinations MirrorSessions may copy to, besides pods of their own namespace, and which nodes mirror all their pods.
 */
export interface NetworkConfigMirroring {
  /**
   * Whether sessions may copy to interfaces of the nodes, where the nodes' administrators can read the traffic. Default: "Denied".
   */
  readonly nodeInterfaces: 'Allowed' | 'Denied';
  /**
   * The ranges of the collectors that sessions may send to by GRE or ERSPAN. The default is none.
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
   * The maximum number of active MirrorSessions in one namespace, which limits that namespace's share of a node's 32 mirrors. The default is no limit.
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
   * The direction of the copied packets, seen from the pods: Ingress is what they receive. Default: "Both".
   */
  readonly direction: 'Ingress' | 'Egress' | 'Both';
}

/**
 * Where the OVN databases are. The default is the controller's and agents' own settings.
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
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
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
   * The hybrid overlay as it is in effect, which agents follow; absent while there is none.
   */
  readonly hybridOverlay?: HybridOverlayStatus;
  /**
   * What holds while spec.policyEnforcement is absent; the controller sets it once, in a new installation.
   */
  readonly policyEnforcement?: 'Strict' | 'Legacy';
  /**
   * What applies while spec.policyRanges is absent. The controller sets it to Exact in a new installation.
   */
  readonly policyRanges?: 'Exact' | 'Legacy';
  /**
   * What applies while spec.misplacedPods is absent. The controller sets it once: to Evict in a new installation, and to Report after an upgrade.
   */
  readonly misplacedPods?: 'Evict' | 'Report';
  /**
   * The ranges of the LoadBalancerIPPools that the nodes serve, at most 1024. A node drops packets for these ranges that no Service takes.
   */
  readonly loadBalancerCidrs?: readonly string[];
  /**
   * When the cluster was upgraded to a release that handles misplaced pods. Objects from before this time cause no eviction and stay Ready.
   */
  readonly misplacedPodsSince?: string;
  /**
   * Whether the controller has created the Vpc and the Subnet named default, which it does once.
   */
  readonly defaultsCreated?: boolean;
}

/**
 * The state of encryption between the nodes; absent while it is off.
 */
export interface NetworkConfigEncryption {
  /**
   * Starting: nodes encrypt where they can; Enforced: they drop clear tunnel packets; Opening and Stopping: the two steps of switching it off.
   */
  readonly phase: 'Starting' | 'Enforced' | 'Opening' | 'Stopping';
  /**
   * A number that grows with each change of the phase or the generations, and that nodes confirm.
   */
  readonly revision: number;
  /**
   * The generation of keys in use, followed by the next one while keys are replaced.
   */
  readonly generations: readonly number[];
  /**
   * When the keys in use were complete.
   */
  readonly rotatedAt: string;
  /**
   * The value of the annotation subnetes.io/rotate-keys for which keys were last replaced.
   */
  readonly rotation?: string;
  /**
   * The largest packet of a pod that passes the encrypted tunnels without fragments.
   */
  readonly mtu?: number;
  /**
   * The last other values of mtu, by which agents know the limits that they have set on routes.
   */
  readonly earlierMtus?: readonly number[];
  /**
   * How many pairs of Ready nodes are encrypted, of how many.
   */
  readonly pairs?: string;
  /**
   * The first pairs of Ready nodes that are not encrypted.
   */
  readonly failing?: readonly NetworkConfigFailingPair[];
}

/**
 * One pair of nodes.
 */
export interface NetworkConfigFailingPair {
  /**
   * The two nodes.
   */
  readonly nodes: readonly string[];
  /**
   * The likely cause.
   */
  readonly reason: string;
}

/**
 * The hybrid overlay as it is in effect, which agents follow; absent while there is none.
 */
export interface HybridOverlayStatus {
  /**
   * The shared Subnet.
   */
  readonly subnet: string;
  /**
   * The VXLAN network identifier.
   */
  readonly vni: number;
  /**
   * The UDP port.
   */
  readonly port: number;
  /**
   * How many foreign nodes and endpoints are connected, of how many.
   */
  readonly connected?: string;
  /**
   * The connected foreign nodes and endpoints.
   */
  readonly peers: readonly HybridOverlayPeer[];
  /**
   * The podCIDRs of the nodes with Subnetes, joined where they are adjacent.
   */
  readonly nodeCidrs: readonly string[];
  /**
   * The first nodes and endpoints that are left out.
   */
  readonly omitted?: readonly HybridOverlayOmission[];
}

/**
 * One foreign node or endpoint.
 */
export interface HybridOverlayPeer {
  /**
   * The name of the Node, or endpoint/ and the name of the endpoint.
   */
  readonly name: string;
  /**
   * Its address.
   */
  readonly address: string;
  /**
   * The MAC address of its router.
   */
  readonly mac: string;
  /**
   * Its ranges.
   */
  readonly cidrs: readonly string[];
}

/**
 * One node or endpoint.
 */
export interface HybridOverlayOmission {
  /**
   * Its name, as in peers.
   */
  readonly name: string;
  /**
   * Why it is left out.
   */
  readonly reason: 'NoPodCIDR' | 'NotAnnounced' | 'RangeInUse' | 'Overlap' | 'TooManyPeers';
  /**
   * The cause and the cure.
   */
  readonly message: string;
}

/**
 * The question, written by the user.
 */
export interface InspectionSpec {
  /**
   * The first packet of a connection, whose sender or receiver is a pod of this namespace; in namespace subnetes-system any pod.
   */
  readonly packet?: InspectionPacket;
  /**
   * The connections that are shown: those of this namespace's pods; in namespace subnetes-system any.
   */
  readonly flows?: InspectionFlows;
  /**
   * The object whose rows in OVN_Northbound are shown: one of this namespace; in namespace subnetes-system any.
   */
  readonly object?: InspectionObject;
}

/**
 * The first packet of a connection, whose sender or receiver is a pod of this namespace; in namespace subnetes-system any pod.
 */
export interface InspectionPacket {
  /**
   * The pod that sends it.
   */
  readonly pod?: string;
  /**
   * The namespace of that pod; absent means this one.
   */
  readonly namespace?: string;
  /**
   * The sender's address, for one that is named by no pod.
   */
  readonly from?: string;
  /**
   * The address that it is sent to: of a pod, a Service, a node or a host outside.
   */
  readonly to: string;
  /**
   * The protocol. Default: "TCP".
   */
  readonly protocol: 'TCP' | 'UDP' | 'SCTP' | 'ICMP';
  /**
   * The destination port; absent for ICMP.
   */
  readonly port?: number;
}

/**
 * The connections that are shown: those of this namespace's pods; in namespace subnetes-system any.
 */
export interface InspectionFlows {
  /**
   * Whether new connections are shown, as long as the annotation subnetes.io/renewed changes every minute.
   */
  readonly follow?: boolean;
  /**
   * How far back in the history the answer begins, in seconds.
   */
  readonly sinceSeconds?: number;
  /**
   * The namespace of a pod at one end.
   */
  readonly namespace?: string;
  /**
   * The name of that pod.
   */
  readonly pod?: string;
  /**
   * The labels of that pod, as kubectl -l takes them.
   */
  readonly selector?: string;
  /**
   * The Vpc of that pod.
   */
  readonly vpc?: string;
  /**
   * The port of the receiver or of its Service.
   */
  readonly port?: number;
  /**
   * What happened to the connection.
   */
  readonly verdict?: 'Allowed' | 'Dropped';
}

/**
 * The object whose rows in OVN_Northbound are shown: one of this namespace; in namespace subnetes-system any.
 */
export interface InspectionObject {
  /**
   * Its kind, for example Service.
   */
  readonly kind: string;
  /**
   * Its namespace; absent means this one.
   */
  readonly namespace?: string;
  /**
   * Its name.
   */
  readonly name: string;
}

/**
 * The answer, written by the controller.
 */
export interface InspectionStatus {
  /**
   * Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
   */
  readonly conditions?: readonly Condition[];
  /**
   * The metadata.generation that this status describes, or -1 before the first report.
   */
  readonly observedGeneration?: number;
  /**
   * The answer in one sentence.
   */
  readonly answer?: string;
  /**
   * What becomes of the packet: Left means that it leaves the cluster's network.
   */
  readonly verdict?: 'Delivered' | 'Left' | 'Dropped' | 'Rejected';
  /**
   * The first 16 of the objects that decided; one that this namespace may not know has no name.
   */
  readonly decidedBy?: readonly InspectionDecider[];
  /**
   * The path of the packet, the first 64 steps.
   */
  readonly hops?: readonly InspectionHop[];
  /**
   * The newest connections; a reader watches the object to get every batch.
   */
  readonly flows?: InspectionFlowsStatus;
  /**
   * The object's rows, the first 500.
   */
  readonly rows?: readonly InspectionRow[];
}

/**
 * An object that decided.
 */
export interface InspectionDecider {
  /**
   * Its kind.
   */
  readonly kind: string;
  /**
   * Its namespace.
   */
  readonly namespace?: string;
  /**
   * Its name.
   */
  readonly name?: string;
}

/**
 * A step of the packet.
 */
export interface InspectionHop {
  /**
   * Where it is, for example Subnet web.
   */
  readonly at: string;
  /**
   * Kind of the object where it is: Subnet, Vpc or Gateway; absent if the namespace may not know the object.
   */
  readonly kind?: string;
  /**
   * Name of that object.
   */
  readonly name?: string;
  /**
   * What happens to it there.
   */
  readonly does: string;
}

/**
 * The newest connections; a reader watches the object to get every batch.
 */
export interface InspectionFlowsStatus {
  /**
   * The time from which on connections are shown; absent until the nodes are ready.
   */
  readonly since?: string;
  /**
   * How often connections may have gone unseen since that time, because a controller, an agent or Open vSwitch restarted.
   */
  readonly interruptions?: number;
  /**
   * The first 64 of the nodes that did not report at that time.
   */
  readonly silent?: readonly string[];
  /**
   * The number of connections so far, including the packets that were left out.
   */
  readonly total?: number;
  /**
   * The connections since the batch before, as JSON in gzip and base64.
   */
  readonly batch?: string;
  /**
   * Whether this is the last batch.
   */
  readonly complete?: boolean;
}

/**
 * A row of OVN_Northbound.
 */
export interface InspectionRow {
  /**
   * The table.
   */
  readonly table: string;
  /**
   * The row's UUID.
   */
  readonly uuid: string;
  /**
   * Its columns as ovn-nbctl prints them, without empty ones; a long value is cut.
   */
  readonly columns: {
    readonly [k: string]: string;
  };
}

/** An isolated network with its own router; two Vpcs may use the same addresses. */
export type Vpc = Resource<'Vpc', VpcSpec, VpcStatus>;

/** Connects two Vpcs, of one cluster or of two: their pods reach each other. */
export type VpcPeering = Resource<'VpcPeering', VpcPeeringSpec, VpcPeeringStatus>;

/** Another cluster that runs Subnetes, with whose Vpcs you can peer. The object's name must equal the clusterName of that cluster. */
export type RemoteCluster = Resource<'RemoteCluster', RemoteClusterSpec, RemoteClusterStatus>;

/** A network in a Vpc: its address ranges, the pods that it serves, and its rules for access and egress. */
export type Subnet = Resource<'Subnet', SubnetSpec, SubnetStatus>;

/** The ranges, limits and settings of the networks that teams create with VpcClaims, in namespaces whose label subnetes.io/vpc-class names this class. */
export type VpcClass = Resource<'VpcClass', VpcClassSpec, VpcClassStatus>;

/** A team's request for its own network, within the limits of its namespace's VpcClass. An empty VpcClaim gets a Vpc with one Subnet for all pods. */
export type VpcClaim = Resource<'VpcClaim', VpcClaimSpec, VpcClaimStatus>;

/** The addresses of one interface of a pod or virtual machine: created by the controller for each pod, or by a user to fix or reserve addresses. Or a floating address, by which a pod is reached from outside its Vpc. */
export type IP = Resource<'IP', IPSpec, IPStatus>;

/** Connects a Vpc to an External Subnet, or to the network of the nodes, through one active node, with others on standby. */
export type Gateway = Resource<'Gateway', GatewaySpec, GatewayStatus>;

/** Selects pods that leave their Vpc through Gateways, with an address that other networks can recognize. It takes precedence over spec.egress of their Subnets. */
export type Egress = Resource<'Egress', EgressSpec, EgressStatus>;

/** Gives selected pods of its namespace an additional network interface, or a device as eth0. */
export type NetworkAttachment = Resource<'NetworkAttachment', NetworkAttachmentSpec, NetworkAttachmentStatus>;

/** Limits what each selected pod sends and receives, and marks what it sends. */
export type QoSPolicy = Resource<'QoSPolicy', QoSPolicySpec, QoSPolicyStatus>;

/** Interfaces of pods that accept only the traffic that the rules allow. Rules of other groups can name the group, in any namespace. NetworkPolicies add to it: a packet passes if either allows it. */
export type SecurityGroup = Resource<'SecurityGroup', SecurityGroupSpec, SecurityGroupStatus>;

/** Copies the traffic of selected pods of its namespace to a pod, a node interface or a collector, for a limited time. */
export type MirrorSession = Resource<'MirrorSession', MirrorSessionSpec, MirrorSessionStatus>;

/** A pool of external addresses for Services of type LoadBalancer. The addresses come from an External Subnet, where a Gateway serves them, or from ranges that your routers send to the nodes. */
export type LoadBalancerIPPool = Resource<'LoadBalancerIPPool', LoadBalancerIPPoolSpec, LoadBalancerIPPoolStatus>;

/** A physical network that nodes are connected to by a NIC, which becomes the uplink of an Open vSwitch bridge. */
export type ProviderNetwork = Resource<'ProviderNetwork', ProviderNetworkSpec, ProviderNetworkStatus>;

/** BGP sessions between nodes and routers, in which the nodes announce addresses of the cluster and learn routes for their Vpcs. */
export type BGPPeer = Resource<'BGPPeer', BGPPeerSpec, BGPPeerStatus>;

/** Reports to collectors which flows the nodes forward between pods, and to and from them, or what policies decide about them. */
export type FlowExport = Resource<'FlowExport', FlowExportSpec, FlowExportStatus>;

/** One node's settings and its state as its agent reports it. It has the Node's name. */
export type NodeNetwork = Resource<'NodeNetwork', NodeNetworkSpec, NodeNetworkStatus>;

/** The addresses that pods of one node received in DNS answers for the domain names in policies, written by the node's agent. */
export type NodeNames = Resource<'NodeNames', NodeNamesSpec, NodeNamesStatus>;

/** The public keys with which other nodes encrypt to one node, written by the controller. */
export type NodeKey = Resource<'NodeKey', NodeKeySpec, NodeKeyStatus>;

/** The first packets of connections on one node, reported by its agent. The controller creates it while somebody watches flows. */
export type NodeFlows = Resource<'NodeFlows', NodeFlowsSpec, NodeFlowsStatus>;

/** The settings of the installation. A cluster has one NetworkConfig, named default. */
export type NetworkConfig = Resource<'NetworkConfig', NetworkConfigSpec, NetworkConfigStatus>;

/** One question to the controller: what happens to a packet, which rows an object has in OVN, or which connections begin. The commands subnetes trace, northbound and flows create it, and the controller deletes it ten minutes later, or a minute after the last reader of flows. */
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
