// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector, ServiceName } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';

/**
 * The settings of the whole cluster, written by the network admin.
 */
export interface NetworkConfigSpecProps {
  /**
   * The encapsulation of the tunnels between nodes. Default: "Geneve".
   */
  readonly encapsulation?: 'Geneve' | 'VXLAN';
  /**
   * Enabled: WireGuard encrypts the tunnels between the nodes. The default is Disabled.
   */
  readonly encryption?: 'Enabled' | 'Disabled';
  /**
   * Plain VXLAN to nodes that run no OVN, such as Windows nodes, and to other endpoints. The default is none.
   */
  readonly hybridOverlay?: HybridOverlayProps;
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
  readonly podCidrs?: readonly string[];
  /**
   * The ranges of the nodes' addresses in Vpcs whose nodeAttachment names none, at most one of each family. Default: ["100.64.0.0/16","fd00:100:64::/112"].
   */
  readonly joinCidrs?: readonly string[];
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
  readonly quarantineSeconds?: number;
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
  readonly dns?: NetworkConfigDnsProps;
  /**
   * The minutes for which the controller keeps connections for subnetes flows --since. If omitted, connections are observed only while somebody watches.
   */
  readonly flowHistoryMinutes?: number;
  /**
   * How fast nodes detect a failed gateway node; one setting for the whole cluster. Default: {"minRxMilliseconds":300,"minTxMilliseconds":300,"multiplier":3}.
   */
  readonly bfd?: NetworkConfigBfdProps;
  /**
   * Which destinations MirrorSessions may copy to, besides pods of their own namespace, and which nodes mirror all their pods. Default: {"nodeInterfaces":"Denied"}.
   */
  readonly mirroring?: NetworkConfigMirroringProps;
  /**
   * Where the OVN databases are. The default is the controller's and agents' own settings.
   */
  readonly database?: NetworkConfigDatabaseProps;
}

/**
 * Plain VXLAN to nodes that run no OVN, such as Windows nodes, and to other endpoints. The default is none.
 */
export interface HybridOverlayProps {
  /**
   * The network plugin of the foreign nodes, whose Node annotations the controller reads and writes. If omitted, the hybrid overlay connects only the listed endpoints.
   */
  readonly agent?: 'Flannel' | 'OVNKubernetes';
  /**
   * The Subnet that contains the podCIDRs of all nodes. Default: "default".
   */
  readonly subnet?: string;
  /**
   * The VXLAN network identifier. The default is 4096, or 4097 with the agent OVNKubernetes.
   */
  readonly vni?: number;
  /**
   * The UDP port of VXLAN. Default: 4789.
   */
  readonly port?: number;
  /**
   * VXLAN endpoints without a Node, such as hardware VTEPs.
   */
  readonly endpoints?: readonly HybridOverlayEndpointProps[];
  /**
   * Allowed: the hybrid overlay, which is never encrypted, may be used together with encryption. The default is Denied.
   */
  readonly clearTraffic?: 'Allowed' | 'Denied';
}

/**
 * One VXLAN endpoint.
 */
export interface HybridOverlayEndpointProps {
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
export interface NetworkConfigDnsProps {
  /**
   * The Service of the DNS server. Default: {"namespace":"kube-system","name":"kube-dns"}.
   */
  readonly service?: ServiceName;
  /**
   * The clusterDomain of the kubelets, for the search domains that virtual machines get by DHCP; absent means cluster.local.
   */
  readonly clusterDomain?: string;
  /**
   * How many seconds a policy allows an address after the last DNS response that contained it. If the response's TTL is longer, the TTL applies. Default: 3600.
   */
  readonly retentionSeconds?: number;
}

/**
 * How fast nodes detect a failed gateway node; one setting for the whole cluster.
 */
export interface NetworkConfigBfdProps {
  /**
   * The shortest interval between two received packets, in milliseconds. Default: 300.
   */
  readonly minRxMilliseconds?: number;
  /**
   * The shortest interval between two sent packets, in milliseconds. Default: 300.
   */
  readonly minTxMilliseconds?: number;
  /**
   * The number of missed packets after which a node counts as failed. Default: 3.
   */
  readonly multiplier?: number;
}

/**
 * Which destinations MirrorSessions may copy to, besides pods of their own namespace, and which nodes mirror all their pods.
 */
export interface NetworkConfigMirroringProps {
  /**
   * Whether sessions may copy to interfaces of the nodes, where the nodes' administrators can read the traffic. Default: "Denied".
   */
  readonly nodeInterfaces?: 'Allowed' | 'Denied';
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
  readonly nodeMirror?: NetworkConfigNodeMirrorProps;
  /**
   * The maximum number of active MirrorSessions in one namespace, which limits that namespace's share of a node's 32 mirrors. The default is no limit.
   */
  readonly sessionsPerNamespace?: number;
}

/**
 * Copies the packets of all pods on the selected nodes to an interface of each node, without a time limit; absent means no such mirror.
 */
export interface NetworkConfigNodeMirrorProps {
  /**
   * Selects the nodes; an empty selector selects all.
   */
  readonly nodeSelector: LabelSelector;
  /**
   * The name of the interface that shows the copies. No MirrorSession can use this name. Default: "mirror0".
   */
  readonly interface?: string;
  /**
   * The direction of the copied packets, seen from the pods: Ingress is what they receive. Default: "Both".
   */
  readonly direction?: 'Ingress' | 'Egress' | 'Both';
}

/**
 * Where the OVN databases are. The default is the controller's and agents' own settings.
 */
export interface NetworkConfigDatabaseProps {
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

/** What a {@link NetworkConfig} is made of. */
export interface NetworkConfigProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The settings of the whole cluster, written by the network admin. */
  readonly spec?: NetworkConfigSpecProps;
}

/** The settings of the installation. A cluster has one NetworkConfig, named default. */
export class NetworkConfig extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'NetworkConfig';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: NetworkConfigProps = {}) {
    super(scope, id, { apiVersion, kind: 'NetworkConfig' }, props);
  }
}
