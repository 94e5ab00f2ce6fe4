/**
 * The rules that Subnetes keeps in the chains of the node's firewall. An `accept` in a table of our own would not outvote a `drop` there.
 *
 * They only take the place of a chain's default: its policy, or a rule that denies whatever is left. They stand behind the rules that deny
 * certain traffic, so those stay in effect for pods too.
 */
import { cniVethPrefix, isRoutedDevice, linkDevicePrefixes } from '../marks.ts';
import {
  type BaseChain,
  canDeny,
  denialOf,
  type FirewallTable,
  familiesOf,
  type Hook,
  type Packet,
  type Rule,
} from './rules.ts';

/** A rule that accepts. */
export interface Opening {
  /** Identifies it in every release: a rule with other conditions needs another comment. */
  readonly comment: string;
  /** Names of interfaces; they may end with `*`. */
  readonly iif?: string;
  readonly oif?: string;
  /** Any of these states. */
  readonly states?: readonly string[];
  /** Each of these flags of the connection. */
  readonly statuses?: readonly ('dnat' | 'confirmed')[];
  /** A bit of the packet's mark. */
  readonly mark?: number;
}

const prefix = 'subnetes: ';

/** The mark of connections that the table of Services masquerades. */
const masqueradeMark = 0x4000;

/** Whether a rule is one of ours. */
export const isOurs = ({ comment }: Rule): boolean => comment?.startsWith(prefix) ?? false;

/** The node links beside another plugin. In a list of interfaces, it also says that the node's Services are not ours. */
export const cniVeths = `${cniVethPrefix}*`;

/** The node's interfaces to pods, given those into Vpcs. */
export const devicesOf = (interfaces: readonly string[]): readonly string[] => [
  ...interfaces,
  ...(interfaces.includes(cniVeths) ? [] : [`${linkDevicePrefixes.veth}*`]),
];

/** What pods and Services need of a hook. New connections from outside to pods' own addresses are left to the administrator. */
export function openingsOf(hook: Hook, interfaces: readonly string[]): readonly Opening[] {
  // The node forwards for routed Gateways as a switch would. For the node itself they are hosts outside.
  const routed = (hook === 'forward' ? interfaces.filter(isRoutedDevice) : []).flatMap((device) => [
    { comment: `${prefix}from ${device}`, iif: device },
    { comment: `${prefix}to ${device}`, oif: device },
  ]);
  return [
    ...vpcOpenings(
      hook,
      interfaces.filter((each) => !isRoutedDevice(each)),
    ),
    ...routed,
  ];
}

function vpcOpenings(hook: Hook, interfaces: readonly string[]): readonly Opening[] {
  if (interfaces.length === 0) return [];
  const devices = devicesOf(interfaces);
  const from = devices.map((iif): Opening => ({ comment: `${prefix}from ${iif}`, iif }));
  if (hook === 'input') return from;
  if (hook === 'output') return devices.map((oif) => ({ comment: `${prefix}to ${oif}`, oif }));
  const outgoing = [
    ...from,
    ...devices.map(
      (oif): Opening => ({ comment: `${prefix}replies to ${oif}`, oif, states: ['established', 'related'] }),
    ),
  ];
  if (interfaces.includes(cniVeths)) return outgoing;
  return [
    ...outgoing,
    ...devices.map((oif): Opening => ({ comment: `${prefix}Services behind ${oif}`, oif, statuses: ['dnat'] })),
    // Endpoints outside of the Vpcs. Only the first packet has the mark, and the kernel confirms a connection when that one has passed.
    { comment: `${prefix}new connections to Services`, statuses: ['dnat'], mark: masqueradeMark },
    { comment: `${prefix}accepted connections to Services`, statuses: ['dnat', 'confirmed'] },
  ];
}

/** What must change in one base chain: our rules go, and others come. */
export interface ChainEdit {
  readonly chain: BaseChain;
  readonly remove: readonly Rule[];
  readonly insert: readonly Opening[];
  /** The number of foreign rules before ours, and the foreign rule that follows ours. */
  readonly index: number;
  readonly before: Rule | undefined;
}

/** The changes that a table needs. Without interfaces they remove all our rules. */
export function editsOf(table: FirewallTable, interfaces: readonly string[]): readonly ChainEdit[] {
  return table.baseChains.flatMap((chain) => {
    const all = table.chains.get(chain.name) ?? [];
    const foreign = all.filter((rule) => !isOurs(rule));
    const bare = { ...table, chains: new Map([...table.chains, [chain.name, foreign]]) };
    const { needed, last } = needsOf(bare, chain, interfaces);
    const first = foreign.slice(0, last).findLastIndex((rule) => canDeny(bare, rule)) + 1;
    const present = all.filter(isOurs);
    const isInPlace = present.every((rule, index) => {
      const foreignBefore = all.indexOf(rule) - index;
      return rule.comment === needed[index]?.comment && first <= foreignBefore && foreignBefore <= last;
    });
    if (isInPlace && present.length === needed.length) return [];
    return [{ chain, remove: present, insert: needed, index: first, before: foreign[first] }];
  });
}

/** The openings whose packets meet the chain's default, and the last place where they still come before it. */
function needsOf(
  table: FirewallTable,
  chain: BaseChain,
  interfaces: readonly string[],
): { readonly needed: readonly Opening[]; readonly last: number } {
  // Packets that no rule names: what denies them is the default.
  const strangers = familiesOf(table).flatMap((family) =>
    (['tcp', 'udp'] as const).map((protocol): Packet => {
      const destination = chain.hook === 'input' ? 'local' : 'unicast';
      return { family, protocol, iif: '?', oif: '?', ct: ['new'], destination };
    }),
  );
  const defaults = strangers.map((packet) => denialOf(table, chain, packet)?.by);
  let last = Number.POSITIVE_INFINITY;
  const needed = openingsOf(chain.hook, interfaces).filter((opening) => {
    const places = strangers.flatMap((stranger) => {
      const denial = denialOf(table, chain, packetOf(opening, stranger));
      return denial && defaults.includes(denial.by) ? [denial.index] : [];
    });
    last = Math.min(last, ...places);
    return places.length > 0;
  });
  return { needed, last };
}

function packetOf({ iif = '?', oif = '?', states = ['new'], statuses = [] }: Opening, stranger: Packet): Packet {
  return {
    ...stranger,
    iif: iif.replace('*', '0'),
    oif: oif.replace('*', '0'),
    ct: [...states.slice(0, 1), ...statuses],
  };
}
