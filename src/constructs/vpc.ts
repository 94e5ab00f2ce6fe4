// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector, PortRange, ServiceName } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';

/**
 * The desired state, written by the network admin.
 */
export interface VpcSpecProps {
  /**
   * Gives each node a port in this Vpc, so that nodes and pods reach each other. If omitted, the Vpc is private, and no node is attached.
   */
  readonly nodeAttachment?: VpcNodeAttachmentProps;
  /**
   * Routes of the Vpc's router, by destination or by source; several next hops share the flows.
   */
  readonly staticRoutes?: readonly VpcStaticRouteProps[];
  /**
   * Policies that the router applies before its routes; the smallest priority that matches wins.
   */
  readonly policyRoutes?: readonly VpcPolicyRouteProps[];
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
  readonly sharedServices?: readonly VpcSharedServiceProps[];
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
export interface VpcNodeAttachmentProps {
  /**
   * The ranges of the nodes' addresses in this Vpc, at most one of each family. The default is spec.joinCidrs of the NetworkConfig.
   */
  readonly cidrs?: readonly string[];
  /**
   * The name of the nodes' interface in this Vpc. Default: "ovn0".
   */
  readonly interface?: string;
}

/**
 * One route.
 */
export interface VpcStaticRouteProps {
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
export interface VpcPolicyRouteProps {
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
 * A Service and its clients.
 */
export interface VpcSharedServiceProps {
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

/** What a {@link Vpc} is made of. */
export interface VpcProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec?: VpcSpecProps;
}

/** An isolated network with its own router; two Vpcs may use the same addresses. */
export class Vpc extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'Vpc';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: VpcProps = {}) {
    super(scope, id, { apiVersion, kind: 'Vpc' }, props);
  }
}
