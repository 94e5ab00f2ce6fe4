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
   * Makes this a floating IP, an address of an External Subnet that leads to the target pod. A Gateway performs one-to-one NAT between the floating IP and the pod's own address.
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
   * The interface's MAC address. If omitted, the controller chooses one. You can change this field later only if the target is a virtual machine.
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
   * The settings that this interface got from a NetworkAttachment. Only the controller writes this field.
   */
  readonly attachment?: IPAttachmentProps;
  /**
   * Rate limits for the external traffic of a floating IP. The default is no limit.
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
   * The kind of object that gets the addresses. The kind IP makes a floating IP lead to a virtual IP, which is itself an IP object. Only the controller may use the kinds Service, Gateway and Subnet.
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
 * The settings that this interface got from a NetworkAttachment. Only the controller writes this field.
 */
export interface IPAttachmentProps {
  /**
   * The NetworkAttachment that gives the pod the interface, or that chooses the device of eth0.
   */
  readonly name?: string;
  /**
   * The additional interfaces that Subnetes creates together with the pod's eth0. Only the IP object of eth0 has this field.
   */
  readonly interfaces?: readonly string[];
  /**
   * Destinations that the pod reaches through this interface.
   */
  readonly routes?: readonly PodRouteProps[];
  /**
   * The device that backs the pod's interface, if it is not the usual veth pair.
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
 * The device that backs the pod's interface, if it is not the usual veth pair.
 */
export interface PodDeviceProps {
  /**
   * Uses an SR-IOV virtual function as the interface. The value is the name of the device plugin's resource that a container of the pod requests, for example vendor.com/vf.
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
 * Rate limits for the external traffic of a floating IP. The default is no limit.
 */
export interface OutsideQoSProps {
  /**
   * The rate limit for incoming traffic from external networks.
   */
  readonly ingress?: OutsideRateLimitProps;
  /**
   * The rate limit for outgoing traffic to external networks.
   */
  readonly egress?: OutsideRateLimitProps;
}

/**
 * The rate limit for incoming traffic from external networks.
 */
export interface OutsideRateLimitProps {
  /**
   * The maximum rate, in bits per second.
   */
  readonly rate: string;
  /**
   * The number of bits that may pass in one burst. The default is the amount that the rate allows in half a second.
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

/** The addresses of one network interface of a pod or virtual machine. The controller creates an IP object for each pod, and you can create one yourself to fix or reserve an address. An IP object can also define a floating IP, an external address at which hosts outside the Vpc reach a pod. */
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
