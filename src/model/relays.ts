/** The facts of relay ports, which src/topology/services/relay-ports.ts explains. */
import type { Family } from '../net/address.ts';
import type { Endpoint, Protocol } from './kubernetes/kubernetes.ts';

/** A port of a Vpc's link, and where it leads: to one port of an endpoint, or of a ClusterIP. */
export interface Relay {
  /** `namespace/name`. */
  readonly service: string;
  readonly family: Family;
  readonly protocol: Protocol;
  readonly address: string;
  readonly port: number;
  readonly pod?: NonNullable<Endpoint['pod']>;
  readonly relayPort: number;
}

/** The relays of one list of a Vpc that a running program uses, or has used a short time ago. */
export interface RecentRelaysFacts {
  readonly relays: readonly Relay[];
}

export const recentRelaysKey = (vpc: string, field: string): string => `${vpc}/${field}`;

/** Identifies a relay by where it leads. Its hash gives the port, on which programs of different releases must agree. */
export const relayKey = ({
  service,
  protocol,
  address,
  port,
}: Pick<Relay, 'service' | 'protocol' | 'address' | 'port'>): string => `${service} ${protocol} ${address} ${port}`;
