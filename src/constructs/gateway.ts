// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';
import type { Subnet } from './subnet.ts';
import type { Vpc } from './vpc.ts';

/**
 * The desired state, written by the network admin.
 */
export interface GatewaySpecProps {
  /**
   * The Vpc whose traffic leaves through this Gateway.
   */
  readonly vpc: Vpc | string;
  /**
   * If a Subnet names several Gateways, its traffic uses the ready Gateway with the smallest priority. Gateways with the same priority share the traffic. Default: 500.
   */
  readonly priority?: number;
  /**
   * How the Gateway connects to the outside: through a physical network on which it has its own addresses, or with its active node's address.
   */
  readonly external: GatewayExternalProps;
  /**
   * Which node translates floating IPs. With Centralized, the Gateway's active node does. With Distributed, the pod's node does, if that node has a dedicated NIC in the physical network and the pod is not an endpoint of a Service on this Gateway. Default: "Centralized".
   */
  readonly floatingAddresses?: 'Centralized' | 'Distributed';
  /**
   * Which nodes may run the Gateway. A node must also be Ready and connected to the Gateway's physical network, and its NodeNetwork must not deny Gateways. Default: {"replicas":2}.
   */
  readonly placement?: GatewayPlacementProps;
  /**
   * Rate limits for the total traffic through the Gateway, including its floating IPs and Services. The default is no limit.
   */
  readonly qos?: OutsideQoSProps;
}

/**
 * How the Gateway connects to the outside: through a physical network on which it has its own addresses, or with its active node's address.
 */
export interface GatewayExternalProps {
  /**
   * The External Subnet from which the Gateway gets its addresses.
   */
  readonly subnet?: Subnet | string;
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
  readonly bfd?: 'Enabled' | 'Disabled';
  /**
   * If true, traffic leaves with the address of the Gateway's active node, so the Gateway needs no physical network. Set either this field or subnet.
   */
  readonly nodeAddress?: boolean;
}

/**
 * Which nodes may run the Gateway. A node must also be Ready and connected to the Gateway's physical network, and its NodeNetwork must not deny Gateways.
 */
export interface GatewayPlacementProps {
  /**
   * Selects the candidate nodes by their labels. The default is all nodes.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The number of nodes that run the Gateway. One of them is active, and the others are standbys. Default: 2.
   */
  readonly replicas?: number;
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
 * Rate limits for the total traffic through the Gateway, including its floating IPs and Services. The default is no limit.
 */
export interface OutsideQoSProps {
  /**
   * The rate limit for incoming traffic from external networks.
   */
  readonly ingress?: OutsideRateLimitProps;
  /**
   * The rate limit for outgoing traffic to external networks.
   */
  readonly egress?: OutsideRateLimitProps;
}

/**
 * The rate limit for incoming traffic from external networks.
 */
export interface OutsideRateLimitProps {
  /**
   * The maximum rate, in bits per second.
   */
  readonly rate: string;
  /**
   * The number of bits that may pass in one burst. The default is the amount that the rate allows in half a second.
   */
  readonly burst?: string;
}

/** What a {@link Gateway} is made of. */
export interface GatewayProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: GatewaySpecProps;
}

/** A NAT gateway that connects a Vpc to a physical network (an External Subnet), or to the nodes' own network. One active node carries the traffic, and other nodes are standbys. */
export class Gateway extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'Gateway';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: GatewayProps) {
    super(scope, id, { apiVersion, kind: 'Gateway' }, props);
  }
}
