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
   * The Subnets to create for this VpcClaim. The default is one Subnet named pods, which selects all pods of the namespace, and reaches the outside in the way that the VpcClass provides.
   */
  readonly subnets?: readonly VpcClaimSubnetProps[];
  /**
   * Static routes whose next hop is a pod or virtual machine that forwards traffic, such as a VPN gateway.
   */
  readonly routes?: readonly VpcClaimRouteProps[];
  /**
   * The VpcClaims whose networks to connect to this one. A connection works only while both VpcClaims list each other in peers.
   */
  readonly peers?: readonly VpcClaimPeerProps[];
  /**
   * The ranges and addresses that the controller has allocated to this VpcClaim. They are in the spec so that backups include them. If you write values here yourself, the controller treats them as a request for these ranges and addresses.
   */
  readonly allocated?: VpcClaimAllocatedProps;
  /**
   * The Services of this namespace that external clients can reach at their NodePorts. The VpcClass must permit this in grants.exposedServices.
   */
  readonly exposedServices?: readonly string[];
  /**
   * The Services of this namespace that selected pods of the default Vpc, such as an ingress controller, can reach. The VpcClass selects these clients in grants.sharedServices.
   */
  readonly sharedServices?: readonly string[];
}

/**
 * One Subnet of a VpcClaim.
 */
export interface VpcClaimSubnetProps {
  /**
   * A short name for the Subnet. The Subnet object is named NAMESPACE--CLAIM--NAME, from the VpcClaim's namespace, the VpcClaim's name and this name.
   */
  readonly name: string;
  /**
   * Selects the pods whose eth0 gets an address of this Subnet. If omitted, a pod uses the Subnet only if an IP object or a NetworkAttachment names the Subnet.
   */
  readonly podSelector?: LabelSelector;
  /**
   * If several Subnets select a pod, the pod gets the Subnet with the smallest priority. The default is 500.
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
   * How the Subnet's pods reach the outside. With Gateway, they use the VpcClaim's NAT gateway. With Nodes, they use their own node's address, which the VpcClass must permit in grants.nodeEgress. With None, they can't reach the outside and can't have floating IPs. If omitted, only pods with a floating IP reach the outside, except that pods leave through their node if the VpcClass has a sharedVpc.
   */
  readonly egress?: 'Gateway' | 'Nodes' | 'None';
  /**
   * The VpcClaim's other Subnets that may open connections into this Subnet. By default, all Subnets of the VpcClaim may.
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
   * The destination range of the route.
   */
  readonly destination: string;
  /**
   * The addresses of the pods or virtual machines that forward the route's packets.
   */
  readonly nextHops: readonly string[];
}

/**
 * Another VpcClaim.
 */
export interface VpcClaimPeerProps {
  /**
   * The namespace of the other VpcClaim.
   */
  readonly namespace: string;
  /**
   * The name of the other VpcClaim.
   */
  readonly name: string;
  /**
   * The metadata.uid of the other VpcClaim. If omitted, the controller records the uid when it first sees a VpcClaim with this name, so that a later VpcClaim with the same name does not inherit the peering.
   */
  readonly uid?: string;
}

/**
 * The ranges and addresses that the controller has allocated to this VpcClaim. They are in the spec so that backups include them. If you write values here yourself, the controller treats them as a request for these ranges and addresses.
 */
export interface VpcClaimAllocatedProps {
  /**
   * The address ranges that are allocated to each Subnet of the VpcClaim.
   */
  readonly subnets?: readonly VpcClaimRangesProps[];
  /**
   * The external addresses of the VpcClaim's Gateway. If the Gateway is created again, as after a restore, it gets these addresses if they are free.
   */
  readonly addresses?: readonly string[];
  /**
   * The VpcClaims with which this VpcClaim has agreed to peer, each with its uid.
   */
  readonly peers?: readonly VpcClaimPeerProps[];
}

/**
 * The ranges of one Subnet of a VpcClaim.
 */
export interface VpcClaimRangesProps {
  /**
   * The Subnet's short name, as in spec.subnets.
   */
  readonly name: string;
  /**
   * The Subnet's ranges, at most one for IPv4 and one for IPv6.
   */
  readonly cidrs: readonly string[];
  /**
   * The address of the pods' default gateway in each range. The default is the first address of the range.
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
