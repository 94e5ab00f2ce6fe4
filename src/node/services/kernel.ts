/**
 * What a node does for Services, in a table of its own (nft(8)). Ports stand in
 * maps, so that a packet costs the same whatever their number; the maps stand in the rules, without names, so that every change of one
 * changes a rule, which the agent notices.
 */

import { cables, chain, ipOf, quoted, set } from '../../kernel/nft.ts';
import { type KernelObject, sysctl, type Table, table } from '../../kernel/objects.ts';
import type { Protocol } from '../../model/kubernetes/kubernetes.ts';
import { type Family, familyOf } from '../../net/address.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import type { World } from '../../store/store.ts';
import type { AgentInputs } from '../facts.ts';
import { tunnelAddressOf } from '../host/chassis.ts';
import { isLoopback } from './host-ports.ts';
import {
  type Forward,
  type NodeServices,
  nodeServices,
  type SourceGuard,
  type Target,
  type Way,
} from './node-services.ts';
import { addressesWithoutFib, withoutFib } from './without-fib.ts';

/** Name of the table. */
export const servicesTable = 'subnetes-services';

/**
 * The bit of a packet's mark (skb) for connections to masquerade. kube-proxy uses the same one, so other programs leave it alone. It is cleared
 * before the packet leaves, because a tunnel would copy it to its own packets.
 */
const hiddenBit = { set: '0x4000', others: '0xffffbfff' } as const;

/** With a fixed seed clients keep their endpoint on every node and when the table is replaced; otherwise the kernel chooses a random seed. */
const affinitySeed = '0x5eed';

/** The table, if there is anything to forward, and the settings that it needs. */
export function servicesKernel(world: World<AgentInputs>, node: string): readonly KernelObject[] | undefined {
  const services = world.derive(nodeServices, node);
  if (!services) return undefined;
  const { interfaces, forwards } = services;
  const addresses = world.derive(addressesWithoutFib, '');
  const forThisKernel = addresses ? withoutFib(services, addresses) : services;
  // Ports of containers on the node's loopback need route_localnet (ip-sysctl). The reconciler sets it after the table, whose rules guard it.
  const usesLoopback = forwards.some(({ address }) => address !== undefined && isLoopback(address));
  return [
    ...(forwards.length === 0 ? [] : [servicesTableOf(forThisKernel, familyOf(tunnelAddressOf(world, node) ?? ''))]),
    ...interfaces.map((device) => sysctl(`net/ipv4/conf/${device}/route_localnet`, usesLoopback ? 1 : 0)),
  ];
}

/** The table. */
export function servicesTableOf(services: NodeServices, tunnelFamily?: Family): Table {
  const { interfaces, forwards, guards } = services;
  const choices = new Choices();
  const inside = blocksOf(forwards, ({ inside: way }) => way, strangers(services.nodes), choices);
  const pods = blocksOf(forwards, ({ pods: way }) => way, [], choices);
  const outside = blocksOf(forwards, ({ outside: way }) => way, neighbours(services.nodes), choices);
  const fromPods = interfaces.length === 0 ? [] : [`iifname ${quoted(interfaces)} goto pods`];
  const refusals = refusalsOf(forwards);
  const guarded = guardsOf(interfaces, guards);
  return table(servicesTable, [
    ...choices.chains(),
    ...chain('inside', undefined, inside),
    ...chain('pods', undefined, [...pods, 'goto inside']),
    ...chain('outside', undefined, outside),
    ...guarded.chains,
    ...chain('guard', 'type filter hook prerouting priority raw; policy accept;', [
      // Ports on the node's loopback need route_localnet on these interfaces, which lets others in: not here.
      ...(interfaces.length === 0
        ? []
        : [
            `iifname ${quoted(interfaces)} ip daddr 127.0.0.0/8 drop`,
            `iifname ${quoted(interfaces)} ip saddr 127.0.0.0/8 drop`,
          ]),
      ...guarded.rules,
    ]),
    ...chain('prerouting', 'type nat hook prerouting priority -100; policy accept;', [
      `iifname ${cables} goto inside`,
      ...fromPods,
      'goto outside',
    ]),
    ...chain('output', 'type nat hook output priority -100; policy accept;', ['goto inside']),
    ...tunnelMtuGuardOf(services, tunnelFamily),
    // Before the masquerading of the egress table, which does not concern these interfaces.
    ...chain('postrouting', 'type nat hook postrouting priority 95; policy accept;', [
      `oifname != "lo" meta mark & ${hiddenBit.set} == ${hiddenBit.set} ${unmark} masquerade fully-random`,
    ]),
    ...(refusals.length === 0
      ? []
      : [
          ...chain('refuse', undefined, refusals),
          ...['input', 'forward', 'output'].flatMap((hook) =>
            chain(hook === 'output' ? 'send' : hook, `type filter hook ${hook} priority -5; policy accept;`, [
              'ct state new goto refuse',
            ]),
          ),
        ]),
  ]);
}

/**
 * Keeps a node from telling another that a packet for one of its ports is too large for the overlay. The sender would lower its path MTU to
 * this node's address, and its tunnel would drop the large packets of all pods for ten minutes. TCP keeps to the endpoint's MSS anyway.
 * Clearing DF instead does not work: Linux 7.2 does not let nftables write that field.
 */
function tunnelMtuGuardOf({ forwards, nodes }: NodeServices, family: Family | undefined): readonly string[] {
  const ends = nodes.filter((address) => familyOf(address) === family);
  if (!family || ends.length === 0 || forwards.every(({ protocol }) => protocol === 'TCP')) return [];
  const ip = ipOf(family);
  const tooBig =
    family === 'ipv4' ? 'icmp type destination-unreachable icmp code frag-needed' : 'icmpv6 type packet-too-big';
  return chain('tunnel-mtu', 'type filter hook postrouting priority 90; policy accept;', [
    `${tooBig} ct status dnat ct original ${ip} saddr ${set(ends)} ct original ${ip} daddr ${set(ends)} drop`,
  ]);
}

const mark = `meta mark set meta mark | ${hiddenBit.set}`;
const unmark = `meta mark set meta mark & ${hiddenBit.others}`;

/** Chains that choose one of several targets; the same choice is one chain. */
class Choices {
  readonly #names = new Map<string, string>();

  /** Name of the chain of a choice. */
  nameOf({ family, protocol }: Forward, { to, affine }: Exclude<Way, string>): string {
    const ip = ipOf(family);
    const by = affine ? `jhash ${ip} saddr mod ${to.length} seed ${affinitySeed}` : `numgen random mod ${to.length}`;
    const elements = to.map((target, index) => `${index} : ${written(target)}`);
    const rule = `meta l4proto ${l4(protocol)} dnat ${ip} to ${by} map ${set(elements)}`;
    const name = this.#names.get(rule) ?? `choice-${this.#names.size}`;
    this.#names.set(rule, name);
    return name;
  }

  chains(): readonly string[] {
    return [...this.#names].flatMap(([rule, name]) => chain(name, undefined, [rule]));
  }
}

/**
 * The rules for one side. A packet is marked before it is looked up, and loses the mark when nothing was found; what is found ends the chain.
 * @param hiding rules that mark clients which never keep their address
 */
function blocksOf(
  forwards: readonly Forward[],
  wayOf: (forward: Forward) => Way | undefined,
  hiding: readonly string[],
  choices: Choices,
): readonly string[] {
  const rules = [true, false].flatMap((exact) =>
    [false, true].flatMap((hides) => {
      const concerned = forwards.flatMap((forward) => {
        const way = wayOf(forward);
        if (way === undefined || way === 'reject' || (forward.address !== undefined) !== exact) return [];
        return (way !== 'drop' && way.hidden) === hides ? [{ forward, way }] : [];
      });
      if (concerned.length === 0) return [];
      const found = families.flatMap((family) =>
        lookUps(
          family,
          exact,
          concerned.filter(({ forward }) => forward.family === family),
          choices,
        ),
      );
      return hides ? [mark, ...found] : [unmark, ...hiding, ...found];
    }),
  );
  return rules.length === 0 ? [] : [...rules, unmark];
}

const families = ['ipv4', 'ipv6'] as const;

/** Hides nodes. */
const neighbours = (nodes: readonly string[]): readonly string[] =>
  families.flatMap((family) => {
    const own = nodes.filter((address) => familyOf(address) === family);
    return own.length === 0 ? [] : [`${ipOf(family)} saddr ${set(own)} ${mark}`];
  });

/** Masquerades everything else. */
const strangers = (nodes: readonly string[]): readonly string[] =>
  families.map((family) => {
    const own = nodes.filter((address) => familyOf(address) === family);
    return own.length === 0 ? `meta nfproto ${family} ${mark}` : `${ipOf(family)} saddr != ${set(own)} ${mark}`;
  });

function lookUps(
  family: Family,
  exact: boolean,
  all: readonly { readonly forward: Forward; readonly way: Exclude<Way, 'reject'> }[],
  choices: Choices,
): readonly string[] {
  const straight: string[] = [];
  const verdicts: string[] = [];
  for (const { forward, way } of all) {
    const key = keyOf(forward);
    if (way === 'drop') verdicts.push(`${key} : drop`);
    else if (way.to.length === 1) straight.push(`${key} : ${written(way.to[0]!)}`);
    else verdicts.push(`${key} : goto ${choices.nameOf(forward, way)}`);
  }
  const match = matchOf(family, exact);
  return [
    ...(straight.length === 0 ? [] : [`${match.before}dnat ${ipOf(family)} to ${match.key} map ${set(straight)}`]),
    ...(verdicts.length === 0 ? [] : [`${match.before}${match.key} vmap ${set(verdicts)}`]),
  ];
}

function matchOf(family: Family, exact: boolean): { readonly before: string; readonly key: string } {
  const ip = ipOf(family);
  if (exact) return { before: '', key: `${ip} daddr . meta l4proto . th dport` };
  const loopback = family === 'ipv4' ? '127.0.0.0/8' : '::1';
  return { before: `${ip} daddr != ${loopback} fib daddr type local `, key: 'meta l4proto . th dport' };
}

const keyOf = ({ protocol, address, port }: Pick<Forward, 'protocol' | 'address' | 'port'>): string =>
  [...(address === undefined ? [] : [address]), l4(protocol), port].join(' . ');

/**
 * The rules that find a guarded port, and a chain for each list of permitted sources. One set of ranges joined with ports would need no chains, but
 * some kernels refuse such a set, and the whole table with it.
 */
function guardsOf(
  interfaces: readonly string[],
  guards: readonly SourceGuard[],
): { readonly rules: readonly string[]; readonly chains: readonly string[] } {
  const outside = interfaces.length === 0 ? '' : `iifname != ${quoted(interfaces)} `;
  const names = new Map<string, string>();
  const rules = families.flatMap((family) => {
    const sourcesByPort = new Map<string, string[]>();
    for (const guard of guards)
      if (guard.family === family) getOrCreate(sourcesByPort, keyOf(guard), () => []).push(...guard.sources);
    const verdicts = [...sourcesByPort].map(([key, sources]) => {
      if (sources.length === 0) return `${key} : drop`;
      const rule = `${ipOf(family)} saddr != ${set([...new Set(sources)])} drop`;
      return `${key} : jump ${getOrCreate(names, rule, () => `sources-${names.size}`)}`;
    });
    return verdicts.length === 0 ? [] : [`${outside}${matchOf(family, true).key} vmap ${set(verdicts)}`];
  });
  return { rules, chains: [...names].flatMap(([rule, name]) => chain(name, undefined, [rule])) };
}

function refusalsOf(forwards: readonly Forward[]): readonly string[] {
  return families.flatMap((family) =>
    [true, false].flatMap((exact) => {
      const keys = forwards
        .filter((each) => each.family === family && each.inside === 'reject' && (each.address !== undefined) === exact)
        .map(keyOf);
      const { before, key } = matchOf(family, exact);
      return keys.length === 0 ? [] : [`${before}${key} ${set(keys)} reject`];
    }),
  );
}

const written = ({ address, port }: Target): string => `${address} . ${port}`;

const l4 = (protocol: Protocol): string => protocol.toLowerCase();
