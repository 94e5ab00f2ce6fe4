/** Entries of a connection table, as `conntrack -L` and `ovs-appctl dpctl/dump-conntrack` list them, and the arguments that delete one. */
import { type Family, familyOf } from '../net/address.ts';

/** One direction of a connection. The ports are 0 for protocols without ports. */
export interface Tuple {
  readonly source: string;
  readonly destination: string;
  readonly sourcePort: number;
  readonly port: number;
}

/** One entry. NAT shows as a `reply` that is not the reverse of `original`. */
export interface Connection {
  readonly family: Family;
  /** In lower case, for example `udp` or `icmpv6`. */
  readonly protocol: string;
  readonly zone: number;
  readonly original: Tuple;
  readonly reply: Tuple;
  /** Whether it is a TCP connection whose SYN has no answer yet. */
  readonly isConnecting: boolean;
}

const tuplePattern = /\bsrc=([\da-f.:]+)[ ,]dst=([\da-f.:]+)(?:[ ,]sport=(\d+)[ ,]dport=(\d+))?/g;

/** Reads either listing, and skips lines that are no entries. */
export function* parseConnections(listing: string): Iterable<Connection> {
  for (const [line, protocol = ''] of listing.matchAll(/^(\w+)[ ,].*/gm)) {
    const [original, reply] = [...line.matchAll(tuplePattern)].map(
      ([, source = '', destination = '', sourcePort = 0, port = 0]): Tuple => ({
        source,
        destination,
        sourcePort: Number(sourcePort),
        port: Number(port),
      }),
    );
    const family = familyOf(original?.source ?? '');
    if (!original || !reply || !family) continue;
    const zone = Number(/\bzone=(\d+)/.exec(line)?.[1] ?? 0);
    yield { family, protocol, zone, original, reply, isConnecting: /\bSYN_SENT\b/.test(line) };
  }
}

const protocolsWithPorts = new Map([
  ['tcp', 6],
  ['udp', 17],
  ['sctp', 132],
]);

/** The arguments of `dpctl/flush-conntrack`. With ports, ovs-vswitchd looks the entry up. Without ports it searches its table for the addresses. */
export function switchSelector({ family, protocol, zone, original, reply }: Connection): readonly string[] {
  const ip = family === 'ipv4' ? 'ct_nw' : 'ct_ipv6';
  const addresses = ({ source, destination }: Tuple): string => `${ip}_src=${source},${ip}_dst=${destination}`;
  const number = protocolsWithPorts.get(protocol);
  if (number === undefined) return [`zone=${zone}`, addresses(original), addresses(reply)];
  return [
    `zone=${zone}`,
    `${addresses(original)},ct_nw_proto=${number},ct_tp_src=${original.sourcePort},ct_tp_dst=${original.port}`,
  ];
}

/** The arguments of `conntrack -D` for all entries with the same four addresses and destination port. */
export const kernelSelector = ({ family, protocol, zone, original, reply }: Connection): readonly string[] => [
  ...['-f', family, '--zone', String(zone)],
  ...['--orig-src', original.source, '--orig-dst', original.destination],
  ...['--reply-src', reply.source, '--reply-dst', reply.destination],
  ...(protocolsWithPorts.has(protocol) ? ['-p', protocol, '--orig-port-dst', String(original.port)] : []),
];
