// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';

/**
 * The desired state, written by the network admin.
 */
export interface ProviderNetworkSpecProps {
  /**
   * Routers have static routes to the active nodes of routed Gateways, so these are Ready without a BGPPeer.
   */
  readonly staticRoutes?: boolean;
  /**
   * The nodes' NICs in this network: the first entry that selects a node applies, and a node that no entry selects is not connected.
   */
  readonly uplinks: readonly ProviderNetworkUplinkProps[];
  /**
   * The MTU of the network, in bytes. The default is the NIC's own MTU.
   */
  readonly mtu?: number;
}

/**
 * A NIC, and the nodes on which it is used.
 */
export interface ProviderNetworkUplinkProps {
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

/** What a {@link ProviderNetwork} is made of. */
export interface ProviderNetworkProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: ProviderNetworkSpecProps;
}

/** A physical network that nodes are connected to by a NIC, which becomes the uplink of an Open vSwitch bridge. */
export class ProviderNetwork extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'ProviderNetwork';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: ProviderNetworkProps) {
    super(scope, id, { apiVersion, kind: 'ProviderNetwork' }, props);
  }
}
