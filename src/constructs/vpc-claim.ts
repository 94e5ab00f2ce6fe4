// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';

/**
 * The desired state, written by the team.
 */
export interface VpcClaimSpecProps {
  /**
   * The Subnets; absent means one, named pods, for all pods and with the way out of the class.
   */
  readonly subnets?: readonly VpcClaimSubnetProps[];
  /**
   * Routes to pods or machines that forward, such as a VPN.
   */
  readonly routes?: readonly VpcClaimRouteProps[];
  /**
   * The VpcClaims to connect with; a peering is in force while both name each other.
   */
  readonly peers?: readonly VpcClaimPeerProps[];
  /**
   * The controller's choices, kept here so that a backup has them; what a user writes is a request.
   */
  readonly allocated?: VpcClaimAllocatedProps;
  /**
   * Names of Services in this namespace that answer at their NodePorts, if the class grants exposedServices.
   */
  readonly exposedServices?: readonly string[];
  /**
   * Names of Services in this namespace that the clients in grants.sharedServices of the class can use.
   */
  readonly sharedServices?: readonly string[];
}

/**
 * One Subnet of a VpcClaim.
 */
export interface VpcClaimSubnetProps {
  /**
   * The Subnet gets the name NAMESPACE--CLAIM--NAME.
   */
  readonly name: string;
  /**
   * The pods that get eth0 here; absent means that only IPs and NetworkAttachments use the Subnet.
   */
  readonly podSelector?: LabelSelector;
  /**
   * Of several Subnets that select a pod, the one with the smallest number gets it; absent means 500.
   */
  readonly priority?: number;
  /**
   * The size of the automatic IPv4 range, which can grow later; absent means that of the class.
   */
  readonly prefixLength?: number;
  /**
   * Own ranges inside ownRanges of the class, one of each family at most; absent means automatic ranges.
   */
  readonly cidrs?: readonly string[];
  /**
   * Gateway: pods leave through the claim's Gateway; Nodes: pods leave with the address of their own node, if the class grants nodeEgress; None: nothing leaves, and no floating address leads here; absent means that pods leave only by a floating address, or by their node in a shared Vpc.
   */
  readonly egress?: 'Gateway' | 'Nodes' | 'None';
  /**
   * The other Subnets of the claim that may open connections into this one; absent means no restriction inside the claim.
   */
  readonly allowFrom?: readonly string[];
}

/**
 * A route of a VpcClaim.
 */
export interface VpcClaimRouteProps {
  /**
   * The name of the route.
   */
  readonly name: string;
  /**
   * The network behind the next hops.
   */
  readonly destination: string;
  /**
   * The routers that the packets go to.
   */
  readonly nextHops: readonly string[];
}

/**
 * Another VpcClaim.
 */
export interface VpcClaimPeerProps {
  /**
   * Its namespace.
   */
  readonly namespace: string;
  /**
   * Its name.
   */
  readonly name: string;
  /**
   * Its metadata.uid; absent means the first VpcClaim of this name that the controller sees.
   */
  readonly uid?: string;
}

/**
 * The controller's choices, kept here so that a backup has them; what a user writes is a request.
 */
export interface VpcClaimAllocatedProps {
  /**
   * The ranges of each Subnet.
   */
  readonly subnets?: readonly VpcClaimRangesProps[];
  /**
   * The Gateway's addresses; a new Gateway gets them if they are free.
   */
  readonly addresses?: readonly string[];
  /**
   * The identities to which consent was given.
   */
  readonly peers?: readonly VpcClaimPeerProps[];
}

/**
 * The ranges of one Subnet of a VpcClaim.
 */
export interface VpcClaimRangesProps {
  /**
   * The name of the entry in subnets.
   */
  readonly name: string;
  /**
   * One range of each family.
   */
  readonly cidrs: readonly string[];
  /**
   * The router's address in each range; absent means the first one.
   */
  readonly gateways?: readonly string[];
}

/** What a {@link VpcClaim} is made of. */
export interface VpcClaimProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the team. */
  readonly spec?: VpcClaimSpecProps;
}

/** A team's own network, within the VpcClass of its namespace; an empty one is a Vpc with one Subnet for all pods. */
export class VpcClaim extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'VpcClaim';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: VpcClaimProps = {}) {
    super(scope, id, { apiVersion, kind: 'VpcClaim' }, props);
  }
}
