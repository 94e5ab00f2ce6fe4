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
   * The Subnets of the claim. The default is one Subnet named pods, which selects all pods and uses the egress path that the VpcClass offers.
   */
  readonly subnets?: readonly VpcClaimSubnetProps[];
  /**
   * Routes to pods or machines that forward, such as a VPN.
   */
  readonly routes?: readonly VpcClaimRouteProps[];
  /**
   * The VpcClaims to peer with. A peering works while both claims name each other.
   */
  readonly peers?: readonly VpcClaimPeerProps[];
  /**
   * The ranges and addresses that the controller has allocated. They are in the spec so that backups include them. Values that you write here count as a request.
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
   * The pods that get eth0 here. If omitted, only IPs and NetworkAttachments use the Subnet.
   */
  readonly podSelector?: LabelSelector;
  /**
   * Of several Subnets that select a pod, the one with the smallest number gets it. The default is 500.
   */
  readonly priority?: number;
  /**
   * The prefix length of the automatically assigned IPv4 range, which can grow later. The default comes from the VpcClass.
   */
  readonly prefixLength?: number;
  /**
   * Ranges that you choose yourself, inside ownRanges of the VpcClass and at most one of each address family. If omitted, ranges are assigned automatically.
   */
  readonly cidrs?: readonly string[];
  /**
   * Gateway: pods leave through the claim's Gateway; Nodes: pods leave with the address of their own node, if the class grants nodeEgress; None: nothing leaves, and no floating address leads here; absent means that pods leave only by a floating address, or by their node in a shared Vpc.
   */
  readonly egress?: 'Gateway' | 'Nodes' | 'None';
  /**
   * The other Subnets of the claim that may open connections into this one. The default is no restriction inside the claim.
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
   * The metadata.uid of the peer. If omitted, the peer is the first VpcClaim with this name that the controller sees.
   */
  readonly uid?: string;
}

/**
 * The ranges and addresses that the controller has allocated. They are in the spec so that backups include them. Values that you write here count as a request.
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
   * The router's address in each range. The default is the first one.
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

/** A team's request for its own network, within the limits of its namespace's VpcClass. An empty VpcClaim gets a Vpc with one Subnet for all pods. */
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
