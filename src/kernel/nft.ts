/** Parts of nftables rules (nft(8)) that several tables of the node use. */
import { bothFamilies, type Family } from '../net/address.ts';
import { linkDevicePrefixes } from './marks.ts';

/** The header of a family: `ip` or `ip6`. */
export const ipOf = (family: Family): string => (family === 'ipv4' ? 'ip' : 'ip6');

/** An anonymous set or map. */
export const set = (elements: readonly string[]): string => `{ ${elements.join(', ')} }`;

/** One match for each family that some addresses or ranges have. */
export const addressMatches = (field: 'saddr' | 'daddr', addresses: readonly string[]): readonly string[] =>
  bothFamilies.flatMap((family) => {
    const own = addresses.filter((address) => address.includes(':') === (family === 'ipv6'));
    return own.length === 0 ? [] : `${ipOf(family)} ${field} ${set(own)}`;
  });

/** Names of our interfaces, which the schema of Vpc keeps to ovn0 … ovn999. */
export const quoted = (names: readonly string[]): string => set(names.map((name) => `"${name}"`));

/** The node's ends of all node links. */
export const veths = `"${linkDevicePrefixes.veth}*"`;

/** A chain; one without a hook is only jumped to. */
export const chain = (name: string, hook: string | undefined, rules: readonly string[]): readonly string[] => [
  `  chain ${name} {`,
  ...[...(hook === undefined ? [] : [hook]), ...rules].map((rule) => `    ${rule}`),
  '  }',
];
