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
   * The learned IP addresses for each domain name or wildcard that a policy lists. The field is absent while the node's agent does not forward DNS queries.
   */
  readonly names?: {
    /**
     * The addresses of one domain name.
     */
    readonly [k: string]: readonly string[];
  };
  /**
   * The expired IP addresses of each domain name. Open connections to these addresses continue, but new connections are denied.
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

/** An internal object for policies that allow domain names. A node's agent records in it the addresses that the node's pods received in DNS responses for these names. */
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
