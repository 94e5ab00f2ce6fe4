// What translations may read of OVN's databases.
import type { Uuid } from '../ovsdb/index.ts';

/** A logical switch port as the northbound database shows it, by its name (`Logical_Switch_Port.name`, `up`), or a router port of a Gateway. */
export interface PortFacts {
  readonly up: boolean;
  /**
   * Addresses in `Logical_Switch_Port.addresses` or `Logical_Router_Port.networks`. They decide conflicts between IPs.
   */
  readonly addresses: readonly string[];
  /** Set if `port_security` permits further addresses, those of virtual IPs. */
  readonly permitsMore?: true;
}

/** A BFD session of a Gateway with a physical router, by `BFD.logical_port` and `BFD.dst_ip`. */
export interface BFDSessionFacts {
  /** Whether the router answers. */
  readonly up: boolean;
}

/** A database: `northbound`, or `southbound`, which has the schema `` until it has been read once. */
export interface DatabaseFacts {
  readonly connected: boolean;
  readonly schema: string;
  /** UUID of the only row of NB_Global; absent while there is none. */
  readonly root?: Uuid | undefined;
  /** What its server can do beyond OVN 23.03, by its schema: sorted. */
  readonly features?: readonly NorthboundFeature[];
}

/**
 * Something that only newer servers can: tiers of ACLs (`ACL.tier`, and the action `pass`), samples of what ACLs decide (`ACL.sample_new`), NAT
 * with `NAT.match`, EVPN, load balancers that choose by `ipv6_src`, `affinity_timeout` on a router with the userspace datapath.
 */
export type NorthboundFeature = 'acl-samples' | 'acl-tiers' | 'evpn' | 'ipv6-hash' | 'nat-match' | 'router-affinity';

/** Where a gateway's router port is, as the southbound database shows it (`Port_Binding` of type chassisredirect), by its `Logical_Router_Port.name`. */
export interface GatewayPortFacts {
  /** Name of the chassis that has claimed it; `undefined` while none has. */
  readonly chassis: string | undefined;
  /** Of a link to another cluster: present once that has not changed for some seconds. */
  readonly isSteady?: true;
}

/** A port of type virtual as the southbound database shows it, by its name. */
export interface VirtualPortFacts {
  /** `Port_Binding.virtual_parent`: the port that announced its address last. */
  readonly parent: string | undefined;
}
