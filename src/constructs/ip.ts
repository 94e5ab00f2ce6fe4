// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import type { LabelSelector } from '../api/generated/types.ts';
import { apiVersion } from '../api/group.ts';
import { NetworkResource } from './network-resource.ts';
import type { Subnet } from './subnet.ts';

/**
 * The desired state, written by the user, or by the controller for its own objects.
 */
export interface IPSpecProps {
  /**
   * The Subnet that the addresses come from.
   */
  readonly subnet: Subnet | string;
  /**
   * The name of the interface in the pod. Default: "eth0".
   */
  readonly interface?: string;
  /**
   * Makes this a floating address of an External Subnet: a Gateway translates between it and the target's own address, in both directions.
   */
  readonly floating?: boolean;
  /**
   * Makes this a virtual IP, which keepalived or a similar program moves between pods or virtual machines; the Subnet must permit that in spec.virtualIPs.
   */
  readonly virtual?: IPVirtualProps;
  /**
   * The addresses, at most one of each family. If you omit a family that the Subnet has, a free address of that family is allocated.
   */
  readonly addresses?: readonly string[];
  /**
   * The MAC address; absent means that the controller chooses one. Only that of a virtual machine can be changed.
   */
  readonly mac?: string;
  /**
   * The pod or virtual machine that gets the addresses. If omitted, they stay reserved.
   */
  readonly target?: IPTargetProps;
  /**
   * What happens after the pod is deleted: Retain keeps this object for the next pod of that name, Delete deletes it. Default: "Retain".
   */
  readonly reclaimPolicy?: 'Retain' | 'Delete';
  /**
   * The node of the pod; only the controller writes it.
   */
  readonly node?: string;
  /**
   * How the pod gets this interface; only the controller writes it.
   */
  readonly attachment?: IPAttachmentProps;
  /**
   * Rates for the traffic of a floating address with the outside. The default is no limit.
   */
  readonly qos?: OutsideQoSProps;
}

/**
 * Makes this a virtual IP, which keepalived or a similar program moves between pods or virtual machines; the Subnet must permit that in spec.virtualIPs.
 */
export interface IPVirtualProps {
  /**
   * The pods of this namespace that may take the addresses, on their interfaces in this Subnet; {} selects all.
   */
  readonly podSelector: LabelSelector;
}

/**
 * The pod or virtual machine that gets the addresses. If omitted, they stay reserved.
 */
export interface IPTargetProps {
  /**
   * The kind of the target. Use IP to point a floating IP at a virtual IP. Only the controller may write Service, Gateway and Subnet.
   */
  readonly kind: 'Pod' | 'VirtualMachine' | 'Service' | 'Gateway' | 'Subnet' | 'IP';
  /**
   * The name of the target, in the namespace of this IP object. The target need not exist yet.
   */
  readonly name: string;
  /**
   * The uid of the target. Only the controller writes this field.
   */
  readonly uid?: string;
}

/**
 * How the pod gets this interface; only the controller writes it.
 */
export interface IPAttachmentProps {
  /**
   * The NetworkAttachment that gives the pod the interface, or that chooses the device of eth0.
   */
  readonly name?: string;
  /**
   * On the IP of eth0: the additional interfaces that the pod gets together with it.
   */
  readonly interfaces?: readonly string[];
  /**
   * Destinations that the pod reaches through this interface.
   */
  readonly routes?: readonly PodRouteProps[];
  /**
   * What the interface is instead of a virtual Ethernet pair.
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
 * What the interface is instead of a virtual Ethernet pair.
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

/**
 * Rates for the traffic of a floating address with the outside. The default is no limit.
 */
export interface OutsideQoSProps {
  /**
   * The limit for what comes from outside.
   */
  readonly ingress?: OutsideRateLimitProps;
  /**
   * The limit for what leaves.
   */
  readonly egress?: OutsideRateLimitProps;
}

/**
 * The limit for what comes from outside.
 */
export interface OutsideRateLimitProps {
  /**
   * Bits per second.
   */
  readonly rate: string;
  /**
   * Bits that may pass at once. The default is half a second of the rate.
   */
  readonly burst?: string;
}

/** What a {@link IP} is made of. */
export interface IPProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The desired state, written by the user, or by the controller for its own objects. */
  readonly spec: IPSpecProps;
}

/** The addresses of one interface of a pod or virtual machine: created by the controller for each pod, or by a user to fix or reserve addresses. Or a floating address, by which a pod is reached from outside its Vpc. */
export class IP extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'IP';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: IPProps) {
    super(scope, id, { apiVersion, kind: 'IP' }, props);
  }
}
