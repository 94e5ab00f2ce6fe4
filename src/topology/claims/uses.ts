/**
 * What ranges are used for, and which uses exclude each other. The table is symmetric, so it does not matter which of two objects comes second.
 * A new kind that routes a range gets a use here, and says in held.ts what its objects hold.
 */
import type { Range } from '../../net/cidr.ts';

/** Each use, with the kind that has such ranges. */
export const kindOf = {
  overlay: 'Subnet',
  /** An External Subnet with pods. */
  physical: 'Subnet',
  join: 'Vpc',
  /** A Gateway of the Vpc is on this network. */
  gateway: 'Gateway',
  /** The router has a route to a peer's Subnet. */
  peer: 'VpcPeering',
  /** It sends packets for a peer's pods on a physical network there, and no others. */
  'physical peer': 'VpcPeering',
  /** Platform access routes it: a tenant's range in the default Vpc, or a range of the default Vpc in the tenant's. */
  platform: 'PlatformLink',
  /** The nodes serve addresses of Services in it. */
  pool: 'LoadBalancerIPPool',
  Services: 'NetworkConfig',
  node: 'Node',
} as const;

export type Use = keyof typeof kindOf;

/** Where a range must be unique: in the router of one Vpc, or in the routing table of the nodes. */
export type Table = 'router' | 'nodes';

/** A range that an object has or wants. */
export interface Claim {
  readonly use: Use;
  readonly range: Range;
  /** The range, as messages name it. */
  readonly text: string;
}

/** A range that an object has. */
export interface HeldClaim extends Claim {
  /** Follows "of" in a message. */
  readonly holder: string;
  /** The Vpc whose settings put the range in the way, if it is not one of a Subnet there. */
  readonly vpc?: string;
  /** What frees the range, if users can. */
  readonly release?: string;
}

/** Each use, with those that must not overlap it. One of the two lists a pair. */
const exclusions: Readonly<Record<Table, { readonly [use in Use]?: readonly Use[] }>> = {
  router: {
    overlay: ['join', 'gateway', 'peer', 'physical peer'],
    // Its pods may be on the network of a Gateway.
    physical: ['join', 'peer', 'physical peer'],
    join: ['gateway', 'peer', 'physical peer'],
    // Several Gateways may share a network, also with pods of a peer.
    peer: ['gateway', 'Services', 'node'],
    platform: ['overlay', 'physical', 'gateway', 'peer', 'physical peer'],
  },
  nodes: {
    overlay: ['overlay', 'physical', 'join', 'pool', 'Services', 'node'],
    // Nodes may be on that network.
    physical: ['physical', 'join', 'pool', 'Services'],
    join: ['pool', 'Services', 'node'],
    pool: ['Services', 'node'],
    platform: ['join', 'pool', 'Services', 'node'],
  },
};

const uses = Object.keys(kindOf) as readonly Use[];

/** The uses that must not overlap one. */
export const rivalsOf = (table: Table, use: Use): readonly Use[] =>
  uses.filter((other) => exclusions[table][use]?.includes(other) || exclusions[table][other]?.includes(use));
