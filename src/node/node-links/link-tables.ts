/** The nftables tables of node links (nft(8)): one in the namespace of each Vpc, and one for all on the node. */
import { cables, chain, ipOf, set } from '../../kernel/nft.ts';
import { type Table, table } from '../../kernel/objects.ts';
import { familyOf } from '../../net/address.ts';
import { internalRanges } from '../../net/internal-ranges.ts';
import type { LinkedPort, NodeLink, ServiceLink } from './node-links.ts';

/** Interfaces in the namespace of a Vpc: towards its router, and the cable to the node. */
export const insideDevices = { vpc: 'vpc', node: 'node' } as const;

const families = ['ipv4', 'ipv6'] as const;

/** What a packet to a Service or from the node may do in the namespace of a Vpc. Everything that leaves the namespace has its address. */
export function vpcTableOf({ ports, probes }: NodeLink): Table {
  const { vpc, node } = insideDevices;
  return table('vpc', [
    ...chain('forward', 'type filter hook forward priority filter; policy drop;', [
      'ct state { established, related } accept',
      ...acceptances(ports, vpc, node),
      acceptProbes,
    ]),
    ...probeChain(probes),
    ...commonChains,
  ]);
}

/** In the namespace of a service link, the node may open connections to the offered and the probed ports. The Vpc may only answer. */
export function serviceTableOf({ offered, probes }: ServiceLink): Table {
  const { vpc, node } = insideDevices;
  return table('vpc', [
    ...chain('forward', 'type filter hook forward priority filter; policy drop;', [
      'ct state { established, related } accept',
      ...acceptances(offered, node, vpc),
      acceptProbes,
    ]),
    ...probeChain(probes),
    ...commonChains,
  ]);
}

const acceptProbes = `iifname "${insideDevices.node}" oifname "${insideDevices.vpc}" ct status dnat accept`;

/** Translates each stand-in port back to the pod's address and port. */
function probeChain(probes: NodeLink['probes']): readonly string[] {
  const rules = families.flatMap((family) => {
    const own = probes.filter(({ address }) => familyOf(address) === family);
    const elements = own.map(({ address, port, standIn }) => `${standIn} : ${address} . ${port}`);
    return own.length === 0
      ? []
      : [`iifname "${insideDevices.node}" dnat ${ipOf(family)} to tcp dport map ${set(elements)}`];
  });
  return chain('prerouting', 'type nat hook prerouting priority dstnat; policy accept;', rules);
}

/** Rules that accept connections to these ports from one interface to another. */
const acceptances = (ports: readonly LinkedPort[], from: string, to: string): readonly string[] =>
  families.flatMap((family) => {
    const own = ports
      .filter(({ address }) => familyOf(address) === family)
      .map(({ address, protocol, port }) => `${address} . ${protocol.toLowerCase()} . ${port}`);
    const match = `iifname "${from}" oifname "${to}" ${ipOf(family)} daddr . meta l4proto . th dport`;
    return own.length === 0 ? [] : [`${match} ${set([...new Set(own)])} accept`];
  });

const commonChains: readonly string[] = [
  ...chain('input', 'type filter hook input priority filter; policy drop;', [
    'ct state { established, related } accept',
    'icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept',
  ]),
  // The source port stays where it can: two queries from one port, sent at once, must get the same translation.
  ...chain('postrouting', 'type nat hook postrouting priority srcnat; policy accept;', ['masquerade']),
];

/**
 * The node's side: no other host connects to a link, and what comes from one leaves with the node's address.
 * @param offered what the node's own processes may use through service links
 */
export const linksTableOf = (offered: readonly LinkedPort[]): Table =>
  table('subnetes-links', [
    ...chain('forward', 'type filter hook forward priority filter; policy accept;', [
      `oifname ${cables} ct state != { established, related } drop`,
    ]),
    ...chain('output', 'type filter hook output priority filter; policy accept;', [
      `oifname ${cables} ct status dnat accept`,
      ...families.flatMap((family) => {
        const own = [...new Set(offered.map(({ address }) => address))].filter((each) => familyOf(each) === family);
        return own.length === 0 ? [] : [`oifname ${cables} ${ipOf(family)} daddr ${set(own)} accept`];
      }),
      `oifname ${cables} ct state new reject with icmpx no-route`,
    ]),
    // Before the table of Services, whose translation would choose a new source port. The mark is that table's.
    ...chain('postrouting', 'type nat hook postrouting priority 90; policy accept;', [
      ...families.map(
        (family) =>
          `${ipOf(family)} saddr ${internalRanges.nodeCables[family]} meta mark set meta mark & 0xffffbfff masquerade`,
      ),
      `oifname ${cables} masquerade`,
    ]),
  ]);
