/**
 * Leads DNS queries of pods from the node links to the forwarder, by a table in the node's packet filter that lives only as
 * long as this agent: the kernel deletes a table with the flag `owner` when the process that created it ends. Then the
 * queries go to the DNS server directly, and nothing is learned.
 */
import { namesTable } from '../../kernel/marks.ts';
import { chain, ipOf, set, veths } from '../../kernel/nft.ts';
import { bothFamilies, familyOf } from '../../net/address.ts';
import { bypassDscp } from '../../topology/services/dns-service.ts';

/** What is led to the forwarder. */
export interface SteeredServer {
  /** ClusterIPs of the DNS server. */
  readonly addresses: readonly string[];
  /** Its ports for DNS. */
  readonly ports: readonly number[];
  /** The forwarder's port. */
  readonly to: number;
}

/** The table, in one line: one transaction. */
export function steeringRuleset({ addresses, ports, to }: SteeredServer): string {
  const queries = bothFamilies.flatMap((family) => {
    const own = addresses.filter((address) => familyOf(address) === family);
    if (own.length === 0) return [];
    const dns = `meta l4proto { tcp, udp } th dport ${set(ports.map(String))}`;
    return [`iifname ${veths} ${ipOf(family)} daddr ${set(own)} ${ipOf(family)} dscp != ${bypassDscp} ${dns}`];
  });
  return [
    `table ${namesTable} {`,
    'flags owner;',
    // NodeLocal DNSCache turns connection tracking off for the ClusterIP at priority -300, and a redirect needs tracking. The kernel ignores
    // NOTRACK for a packet that already has a zone, even the default one.
    ...chain(
      'track',
      'type filter hook prerouting priority -310; policy accept;',
      queries.map((match) => `${match} ct zone set 0`),
    ),
    // Before the chains of Services.
    ...chain(
      'prerouting',
      'type nat hook prerouting priority -110; policy accept;',
      queries.map((match) => `${match} redirect to :${to}`),
    ),
    ...chain('input', 'type filter hook input priority filter; policy accept;', [
      `iifname != ${veths} meta l4proto { tcp, udp } th dport ${to} drop`,
    ]),
    '}',
  ]
    .map((line) => line.trim())
    .map((line) => (/[{;]$/.test(line) ? line : `${line};`))
    .join(' ');
}
