// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import type { LoadBalancerIPPool } from './load-balancer-ip-pool.ts';
import { NetworkResource } from './network-resource.ts';
import type { Subnet } from './subnet.ts';

/**
 * The desired state, written by the network admin.
 */
export interface BGPPeerSpecProps {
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
  readonly routers: readonly BGPRouterProps[];
  /**
   * The key of the Secret bgp-passwords in subnetes-system that holds the sessions' password (TCP MD5). The default is none.
   */
  readonly passwordKey?: string;
  /**
   * Whether BFD watches the sessions, with the timers in spec.bfd of the NetworkConfig. Default: "Disabled".
   */
  readonly bfd?: 'Enabled' | 'Disabled';
  /**
   * The time without a message after which a session ends, in seconds. Default: 30.
   */
  readonly holdSeconds?: number;
  /**
   * The prefixes that the nodes announce. A prefix gets the attributes of the first entry that covers it.
   */
  readonly announce?: readonly BGPAnnouncementProps[];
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
export interface BGPRouterProps {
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
export interface BGPAnnouncementProps {
  /**
   * The addresses that Services have from this pool.
   */
  readonly loadBalancerIPPool?: LoadBalancerIPPool | string;
  /**
   * The ranges of this Subnet.
   */
  readonly subnet?: Subnet | string;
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

/** What a {@link BGPPeer} is made of. */
export interface BGPPeerProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: BGPPeerSpecProps;
}

/** BGP sessions between nodes and routers, in which the nodes announce addresses of the cluster and learn routes for their Vpcs. */
export class BGPPeer extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'BGPPeer';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: BGPPeerProps) {
    super(scope, id, { apiVersion, kind: 'BGPPeer' }, props);
  }
}
