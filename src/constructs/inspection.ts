// Generated from crds/schemas by `make generate`: do not edit.
import type { ApiObjectMetadata } from 'cdk8s';
import type { Construct } from 'constructs';
import { apiVersion } from '../api/group.ts';

import { NetworkResource } from './network-resource.ts';

/**
 * The question, written by the user.
 */
export interface InspectionSpecProps {
  /**
   * The first packet of a connection, whose sender or receiver is a pod of this namespace; in namespace subnetes-system any pod.
   */
  readonly packet?: InspectionPacketProps;
  /**
   * The connections that are shown: those of this namespace's pods; in namespace subnetes-system any.
   */
  readonly flows?: InspectionFlowsProps;
  /**
   * The object whose rows in OVN_Northbound are shown: one of this namespace; in namespace subnetes-system any.
   */
  readonly object?: InspectionObjectProps;
}

/**
 * The first packet of a connection, whose sender or receiver is a pod of this namespace; in namespace subnetes-system any pod.
 */
export interface InspectionPacketProps {
  /**
   * The pod that sends it.
   */
  readonly pod?: string;
  /**
   * The namespace of that pod; absent means this one.
   */
  readonly namespace?: string;
  /**
   * The sender's address, for one that is named by no pod.
   */
  readonly from?: string;
  /**
   * The address that it is sent to: of a pod, a Service, a node or a host outside.
   */
  readonly to: string;
  /**
   * The protocol. Default: "TCP".
   */
  readonly protocol?: 'TCP' | 'UDP' | 'SCTP' | 'ICMP';
  /**
   * The destination port; absent for ICMP.
   */
  readonly port?: number;
}

/**
 * The connections that are shown: those of this namespace's pods; in namespace subnetes-system any.
 */
export interface InspectionFlowsProps {
  /**
   * Whether new connections are shown, as long as the annotation subnetes.io/renewed changes every minute.
   */
  readonly follow?: boolean;
  /**
   * How far back in the history the answer begins, in seconds.
   */
  readonly sinceSeconds?: number;
  /**
   * The namespace of a pod at one end.
   */
  readonly namespace?: string;
  /**
   * The name of that pod.
   */
  readonly pod?: string;
  /**
   * The labels of that pod, as kubectl -l takes them.
   */
  readonly selector?: string;
  /**
   * The Vpc of that pod.
   */
  readonly vpc?: string;
  /**
   * The port of the receiver or of its Service.
   */
  readonly port?: number;
  /**
   * What happened to the connection.
   */
  readonly verdict?: 'Allowed' | 'Dropped';
}

/**
 * The object whose rows in OVN_Northbound are shown: one of this namespace; in namespace subnetes-system any.
 */
export interface InspectionObjectProps {
  /**
   * Its kind, for example Service.
   */
  readonly kind: string;
  /**
   * Its namespace; absent means this one.
   */
  readonly namespace?: string;
  /**
   * Its name.
   */
  readonly name: string;
}

/** What a {@link Inspection} is made of. */
export interface InspectionProps {
  /** Name, namespace, labels and annotations. The name is the construct's id unless it is given here. */
  readonly metadata?: ApiObjectMetadata;
  /** The question, written by the user. */
  readonly spec: InspectionSpecProps;
}

/** One question to the controller: what happens to a packet, which rows an object has in OVN, or which connections begin. The commands subnetes trace, northbound and flows create it, and the controller deletes it ten minutes later, or a minute after the last reader of flows. */
export class Inspection extends NetworkResource {
  /** The literal type lets the compiler refuse a reference to a construct of another kind. */
  declare readonly kind: 'Inspection';

  /**
   * @param scope the chart that it belongs to
   * @param id unique in the scope; also the resource's name unless `metadata.name` is given
   */
  constructor(scope: Construct, id: string, props: InspectionProps) {
    super(scope, id, { apiVersion, kind: 'Inspection' }, props);
  }
}
