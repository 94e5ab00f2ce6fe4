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
   * The Gateways, which must all belong to one Vpc. The Egress applies only to pods of that Vpc. The ready Gateways with the smallest priority share the traffic.
   */
  readonly gateways: readonly (Gateway | string)[];
  /**
   * Whether packets leave with an address of the Gateway; with Disabled they keep the pod's own address, to which hosts outside can then connect. Default: "Enabled".
   */
  readonly snat?: 'Enabled' | 'Disabled';
  /**
   * A LoadBalancer Service that one of the Gateways serves. The pods leave with its external addresses, and follow them when they change.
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

/** Selects pods that leave their Vpc through Gateways, with an address that other networks can recognize. It takes precedence over spec.egress of their Subnets. */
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
