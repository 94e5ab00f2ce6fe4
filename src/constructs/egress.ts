// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector, ServiceName } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import type { Gateway } from './gateway.ts';
import { NetworkResource } from './network-resource.ts';

/**
 * The desired state, written by the network admin.
 */
export interface EgressSpecProps {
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
  readonly priority?: number;
  /**
   * The destinations that this Egress applies to. The default is every destination outside the Vpc.
   */
  readonly destinations?: readonly string[];
  /**
   * The Gateways through which the pods leave. They must all belong to one Vpc, and the Egress applies only to pods of that Vpc. Traffic is spread over those ready Gateways that have the smallest spec.priority.
   */
  readonly gateways: readonly (Gateway | string)[];
  /**
   * Whether the Gateway replaces the pods' source address with its own address. With Disabled, packets keep the pod's address, and external hosts can connect to that address. Default: "Enabled".
   */
  readonly snat?: 'Enabled' | 'Disabled';
  /**
   * A LoadBalancer Service whose external addresses the pods use as their source addresses, even after these addresses change. One of the Egress's Gateways must serve the Service.
   */
  readonly snatService?: ServiceName;
  /**
   * The source addresses, at most one per family, from external.addresses of the Gateways. The default is the first address of each Gateway.
   */
  readonly snatAddresses?: readonly string[];
}

/** What a {@link Egress} is made of. */
export interface EgressProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the network admin. */
  readonly spec: EgressSpecProps;
}

/** Sends the outgoing traffic of selected pods through Gateways, so that external hosts see a known source address (egress IP). An Egress takes precedence over spec.egress of the pods' Subnets. */
export class Egress extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'Egress';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: EgressProps) {
    super(scope, id, { apiVersion, kind: 'Egress' }, props);
  }
}
