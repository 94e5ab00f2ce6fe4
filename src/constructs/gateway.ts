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
   * The order among the Gateways that a Subnet names: the smaller number wins, equal ones share the flows. Default: 500.
   */
  readonly priority?: number;
  /**
   * The External Subnet, and the addresses of the Gateway in it.
   */
  readonly external: GatewayExternalProps;
  /**
   * Which node translates floating IPs. With Centralized, the Gateway's active node does. With Distributed, the pod's node does, if that node has a dedicated NIC in the physical network and the pod is not an endpoint of a Service on this Gateway. Default: "Centralized".
   */
  readonly floatingAddresses?: 'Centralized' | 'Distributed';
  /**
   * Which nodes may carry the traffic; they must also be Ready, allow gateways and be connected to the physical network. Default: {"replicas":2}.
   */
  readonly placement?: GatewayPlacementProps;
  /**
   * Rate limits for the total traffic through the Gateway, including its floating IPs and Services. The default is no limit.
   */
  readonly qos?: OutsideQoSProps;
}

/**
 * The External Subnet, and the addresses of the Gateway in it.
 */
export interface GatewayExternalProps {
  /**
   * The External Subnet from which the Gateway gets its addresses.
   */
  readonly subnet?: Subnet | string;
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
  readonly bfd?: 'Enabled' | 'Disabled';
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
 * Rate limits for the total traffic through the Gateway, including its floating IPs and Services. The default is no limit.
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

/** What a {@link Gateway} is made of. */
export interface GatewayProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: GatewaySpecProps;
}

/** Connects a Vpc to an External Subnet, or to the network of the nodes, through one active node, with others on standby. */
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
