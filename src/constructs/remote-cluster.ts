// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';

/**
 * The desired state, written by the network admin.
 */
export interface RemoteClusterSpecProps {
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
  readonly placement?: RemoteClusterPlacementProps;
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
export interface RemoteClusterPlacementProps {
  /**
   * Selects nodes by their labels. The default is all.
   */
  readonly nodeSelector?: LabelSelector;
  /**
   * The number of border nodes, the active one included. Default: 2.
   */
  readonly replicas?: number;
  /**
   * The preferred nodes, the most preferred first.
   */
  readonly preferredNodes?: readonly string[];
}

/** What a {@link RemoteCluster} is made of. */
export interface RemoteClusterProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: RemoteClusterSpecProps;
}

/** Another cluster that runs Subnetes, with whose Vpcs you can peer. The object's name must equal the clusterName of that cluster. */
export class RemoteCluster extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'RemoteCluster';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: RemoteClusterProps) {
    super(scope, id, { apiVersion, kind: 'RemoteCluster' }, props);
  }
}
