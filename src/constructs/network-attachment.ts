// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';
import type { Subnet } from './subnet.ts';

/**
 * The desired state, written by the user.
 */
export interface NetworkAttachmentSpecProps {
  /**
   * The pods of this namespace, by their labels; {} selects all.
   */
  readonly podSelector: LabelSelector;
  /**
   * The name of the additional interface in the pod, for example net1. With eth0, the NetworkAttachment only chooses the device of the pod's first interface.
   */
  readonly interface: string;
  /**
   * The Subnet of the additional interface, in any Vpc. The Subnet's allowedNamespaces must include this namespace.
   */
  readonly subnet?: Subnet | string;
  /**
   * The order among NetworkAttachments that give a pod the same interface: the smaller number wins. Default: 500.
   */
  readonly priority?: number;
  /**
   * WithPod: the pod has the interface from the start; OnRequest: it gets the interface through Multus, for which the controller writes a NetworkAttachmentDefinition of the same name. Default: "WithPod".
   */
  readonly provision?: 'WithPod' | 'OnRequest';
  /**
   * Destinations that the pod reaches through this interface, besides its Subnet.
   */
  readonly routes?: readonly PodRouteProps[];
  /**
   * Services of this namespace, without a selector, whose endpoints are this interface of the pods; the controller writes their EndpointSlices.
   */
  readonly services?: readonly string[];
  /**
   * The type of device behind the interface. The default is a virtual Ethernet pair.
   */
  readonly device?: PodDeviceProps;
}

/**
 * One route.
 */
export interface PodRouteProps {
  /**
   * The destination, for example 10.20.0.0/16. With 0.0.0.0/0 or ::/0, the pod's default route uses this interface instead of eth0.
   */
  readonly destination: string;
  /**
   * The next hop, an address of the Subnet. The default is the Subnet's router.
   */
  readonly nextHop?: string;
}

/**
 * The type of device behind the interface. The default is a virtual Ethernet pair.
 */
export interface PodDeviceProps {
  /**
   * A virtual function of a NIC (SR-IOV) that a device plugin gives the pod, by the name of the resource that a container requests, for example vendor.com/vf.
   */
  readonly resource?: string;
  /**
   * A vhost-user socket for a program that has its own network stack, as DPDK applications do.
   */
  readonly vhostUser?: PodVhostUserProps;
}

/**
 * A vhost-user socket for a program that has its own network stack, as DPDK applications do.
 */
export interface PodVhostUserProps {
  /**
   * The emptyDir volume of the pod in which the program creates the socket, named after the interface, for example net1.sock.
   */
  readonly volume: string;
}

/** What a {@link NetworkAttachment} is made of. */
export interface NetworkAttachmentProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the user. */
  readonly spec: NetworkAttachmentSpecProps;
}

/** Gives selected pods of its namespace an additional network interface, or a device as eth0. */
export class NetworkAttachment extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'NetworkAttachment';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: NetworkAttachmentProps) {
    super(scope, id, { apiVersion, kind: 'NetworkAttachment' }, props);
  }
}
