// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import { apiVersion } from '../api/group.ts';

import { NetworkResource } from './network-resource.ts';

/**
 * What the agent learned.
 */
export interface NodeNamesSpecProps {
  /**
   * The addresses by domain name, as policies write the name; absent while the node does not forward DNS queries.
   */
  readonly names?: {
    /**
     * The addresses of one domain name.
     */
    readonly [k: string]: readonly string[];
  };
  /**
   * Addresses whose time is over, by domain name: connections to them go on, and new ones are not allowed.
   */
  readonly expired?: {
    /**
     * The addresses of one domain name.
     */
    readonly [k: string]: readonly string[];
  };
}

/** What a {@link NodeNames} is made of. */
export interface NodeNamesProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** What the agent learned. */
  readonly spec: NodeNamesSpecProps;
}

/** The addresses that pods of one node received in DNS answers for the domain names in policies, written by the node's agent. */
export class NodeNames extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'NodeNames';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: NodeNamesProps) {
    super(scope, id, { apiVersion, kind: 'NodeNames' }, props);
  }
}
