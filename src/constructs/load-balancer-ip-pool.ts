// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';
import type { Subnet } from './subnet.ts';

/**
 * The desired state, written by the network admin.
 */
export interface LoadBalancerIPPoolSpecProps {
  /**
   * The External Subnet that the addresses come from; a Gateway of the Service's Vpc on this Subnet serves them.
   */
  readonly subnet?: Subnet | string;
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
  readonly limits?: LoadBalancerIPPoolLimitsProps;
}

/**
 * What one namespace may take from cidrs and ranges. The default is no limit.
 */
export interface LoadBalancerIPPoolLimitsProps {
  /**
   * How many Services of one namespace may have addresses from this pool. Services keep their addresses if you lower the limit.
   */
  readonly addressesPerNamespace?: number;
}

/** What a {@link LoadBalancerIPPool} is made of. */
export interface LoadBalancerIPPoolProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: LoadBalancerIPPoolSpecProps;
}

/** A pool of external addresses for Services of type LoadBalancer. The addresses come from an External Subnet, where a Gateway serves them, or from ranges that your routers send to the nodes. */
export class LoadBalancerIPPool extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'LoadBalancerIPPool';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: LoadBalancerIPPoolProps) {
    super(scope, id, { apiVersion, kind: 'LoadBalancerIPPool' }, props);
  }
}
