/** Compares the wanted links and routes of one network namespace with what it has, and returns commands of `ip` in an order that works. */

import type { Reason } from '../api/index.ts';
import { formatCidr, parseCidr } from '../net/cidr.ts';
import { isEvpnDevice } from '../net/evpn.ts';
import { hybridDevice } from '../net/hybrid.ts';
import {
  agentProtocol,
  borderDevice,
  generationOfDevice,
  interfaceTables,
  isEncryptionTable,
  isLinkDevice,
  isOurRoutingTable,
  isUplinkDevice,
} from './marks.ts';
import { canonicalAddress, type KernelObject, type Link, type PodRoutes, type Route } from './objects.ts';

/** An interface as the kernel has it. */
export interface SeenLink {
  readonly index: number;
  readonly mac: string;
  readonly mtu: number;
  readonly up: boolean;
  readonly flags: readonly string[];
  /** Global addresses with prefix length. */
  readonly addresses: readonly string[];
  /** Its other end, if that is in another namespace: the index there, and the number that this namespace has for that one. */
  readonly peer?: { readonly index: number; readonly namespace: number };
}

/** A route as the kernel has it. */
export interface SeenRoute {
  readonly destination: string;
  readonly gateways: readonly string[];
  readonly interface?: string;
  /** The interfaces of its further next hops. */
  readonly otherInterfaces?: readonly string[];
  /** Absent: the main table. */
  readonly table?: string;
  readonly metric?: number;
  readonly mtu?: number;
  /** The preferred source address; only in `encryptionTables`. */
  readonly source?: string;
  /** Whether it has the agent's protocol. */
  readonly ours: boolean;
}

/** The links of a namespace by name, and its routes. */
export interface SeenNetwork {
  readonly links: ReadonlyMap<string, SeenLink>;
  readonly routes: readonly SeenRoute[];
  /** Present if the main table was too large to read all of it. */
  readonly isPartial?: true;
}

/** A command of `ip`, word by word. Without an object it removes something that no feature wants. */
export type IpStep = { readonly object?: KernelObject; readonly ip: readonly string[] };

/** What keeps an object from working, as a sentence. No command of the agent helps. */
export type Obstacle = {
  readonly object: KernelObject;
  readonly problem: string;
  /** The reason for the node's condition, if the problem has one of its own. */
  readonly reason?: Reason;
};

/** The steps from what a namespace has to what is wanted there. There are none when both agree. */
export function diffLinks(wanted: readonly (Link | Route)[], seen: SeenNetwork): readonly (IpStep | Obstacle)[] {
  const links = wanted.filter((object) => object.kind === 'Link');
  const routes = wanted.filter((object) => object.kind === 'Route');
  const present = new Map<string, SeenRoute[]>();
  for (const route of seen.routes) {
    const slot = slotOf(route.destination, route.table);
    present.set(slot, [...(present.get(slot) ?? []), route]);
  }
  const rivalsOf = (route: Route) => present.get(slotOf(route.to, route.table)) ?? [];
  const kept = new Set(routes.map((route) => keptOf(route, rivalsOf(route))));
  const names = new Set(links.map(({ name }) => name));
  return [
    // First, because the kernel deletes routes together with the address or interface that they need.
    ...seen.routes.filter((route) => isOurs(route) && !kept.has(route)).map((route) => ({ ip: deletionOf(route) })),
    ...[...seen.links]
      .filter(
        ([name, { peer }]) =>
          ((isLinkDevice(name) && peer !== undefined) ||
            isUplinkDevice(name) ||
            isEvpnDevice(name) ||
            name === borderDevice ||
            name === hybridDevice ||
            generationOfDevice(name) !== undefined) &&
          !names.has(name),
      )
      .map(([name]) => ({ ip: ['link', 'delete', 'dev', name] })),
    ...links.flatMap((link) => linkSteps(link, seen)),
    ...routes.flatMap((route) => {
      if (seen.links.has(route.device)) return routeSteps(route, rivalsOf(route));
      return names.has(route.device) ? [] : [{ object: route, problem: `Interface ${route.device} does not exist.` }];
    }),
  ];
}

const slotOf = (destination: string, table: string | number | undefined): string => `${destination} ${table ?? ''}`;

/** The routes of encryption have a driver of their own. */
const isOurs = ({ ours, table }: SeenRoute): boolean => (ours && !isEncryptionTable(table)) || isOurRoutingTable(table);

const matches = ({ via, device }: Route, seen: SeenRoute): boolean =>
  seen.interface === device && seen.gateways.length === 1 && seen.gateways[0] === via;

/** The agent's route that is the wanted one already, or else the one that it will replace. */
function keptOf(route: Route, rivals: readonly SeenRoute[]): SeenRoute | undefined {
  const own = rivals.filter(isOurs);
  return own.find((each) => matches(route, each)) ?? own[0];
}

const flagWords = { NOARP: ['arp', 'off'], PROMISC: ['promisc', 'on'] } as const;

function linkSteps(link: Link, { links, routes }: SeenNetwork): readonly (IpStep | Obstacle)[] {
  const { name, mac, mtu, addresses, flags = [], mayBeDown, createdBy } = link;
  const seen = links.get(name);
  if (!seen) {
    const fix = createdBy === undefined ? '' : ` Check that ${createdBy} runs.`;
    return [{ object: link, problem: `Interface ${name} does not exist.${fix}` }];
  }
  const set = ['link', 'set', 'dev', name];
  const commands = [
    ...(mac === undefined || mac === seen.mac ? [] : [[...set, 'address', mac]]),
    ...(mtu === undefined || mtu === seen.mtu ? [] : [[...set, 'mtu', String(mtu)]]),
    ...flags.filter((flag) => !seen.flags.includes(flag)).map((flag) => [...set, ...flagWords[flag]]),
    ...(seen.up || mayBeDown ? [] : [[...set, 'up']]),
    ...(addresses ?? []).flatMap((cidr) => {
      if (!seen.addresses.includes(cidr))
        return [['address', 'replace', cidr, 'dev', name, ...(cidr.includes(':') ? ['nodad'] : [])]];
      return seen.up ? connectedRoute(name, cidr, routes) : [];
    }),
    ...seen.addresses
      .filter((cidr) => addresses?.includes(cidr) === false)
      .map((cidr) => ['address', 'delete', cidr, 'dev', name]),
  ];
  return commands.map((ip) => ({ object: link, ip }));
}

/** The kernel adds the route to an address's network with the address, but does not restore it. Gateways are reached by it. */
function connectedRoute(device: string, cidr: string, routes: readonly SeenRoute[]): readonly (readonly string[])[] {
  const range = parseCidr(cidr);
  if (!range || range.first === range.last) return [];
  const network = formatCidr(range);
  if (routes.some((each) => each.destination === network && each.interface === device && each.table === undefined))
    return [];
  const rest = range.family === 'ipv6' ? ['metric', '256'] : ['scope', 'link', 'src', cidr.replace(/\/.*/, '')];
  return [['route', 'add', network, 'dev', device, 'proto', 'kernel', ...rest]];
}

function routeSteps(route: Route, rivals: readonly SeenRoute[]): readonly (IpStep | Obstacle)[] {
  const { to, via, device, table } = route;
  const foreign = rivals.filter((each) => !isOurs(each) && each.interface === device);
  if (foreign.some(({ gateways }) => !gateways.includes(via))) {
    const problem = `Another program has set the route to ${to} on ${device}. Delete it: ip route delete ${to} dev ${device}.`;
    return [{ object: route, problem }];
  }
  const own = keptOf(route, rivals);
  if (own ? matches(route, own) : foreign.length > 0) return [];
  const mark = table === undefined ? ['proto', agentProtocol] : ['table', String(table)];
  // Not `replace`: that would take the place of another program's route to the same network, also through another interface.
  const addition = ['route', 'add', to, 'via', via, 'dev', device, ...mark, ...(route.onlink ? ['onlink'] : [])];
  const commands = [...(own ? [deletionOf(own)] : []), addition];
  return commands.map((ip) => ({ object: route, ip }));
}

function deletionOf({ destination, gateways, interface: device, table, metric, ours }: SeenRoute): readonly string[] {
  const [gateway] = gateways;
  return [
    ...['route', 'delete', destination],
    ...(gateway !== undefined && gateways.length === 1 ? ['via', gateway] : []),
    ...(device !== undefined && gateways.length <= 1 ? ['dev', device] : []),
    ...(table === undefined ? [] : ['table', table]),
    ...(metric === undefined ? [] : ['metric', String(metric)]),
    ...(ours ? ['proto', agentProtocol] : []),
  ];
}

/** The steps for one interface of a pod. The kernel's routes, and those of a NetworkAttachment, stay. */
export function diffPodRoutes(object: PodRoutes, seen: SeenNetwork): readonly IpStep[] {
  const { device, inMainTable } = object;
  const link = seen.links.get(device);
  // KubeVirt takes the interface and its addresses for the virtual machine.
  if (!link?.up) return [];
  return [false, true].flatMap((isIPv6) => {
    const isOfFamily = (cidr: string): boolean => cidr.includes(':') === isIPv6;
    if (!link.addresses.some(isOfFamily)) return [];
    const routes = seen.routes.filter(({ destination }) => isOfFamily(destination));
    const own = routes.find(
      ({ table, interface: through }) =>
        through === device && Number(table) >= interfaceTables.first && Number(table) <= interfaceTables.last,
    );
    const wanted = object.routes.filter(({ destination }) => isOfFamily(destination));
    return [...(own ? [own.table] : []), undefined].flatMap((table) => {
      const present = routes.filter((route) => route.table === table);
      const some = wanted.filter(({ gateway }) => table !== undefined || inMainTable || gateway === undefined);
      return podRouteCommands(device, table ?? 'main', some, present).map((ip) => ({ object, ip }));
    });
  });
}

function podRouteCommands(
  device: string,
  table: string,
  routes: PodRoutes['routes'],
  present: readonly SeenRoute[],
): readonly (readonly string[])[] {
  // Two interfaces can have equal ranges: the first keeps its route.
  const others = new Set(
    present.filter((each) => !each.ours || each.interface !== device).map(({ destination }) => destination),
  );
  const wanted = new Map(
    routes.filter((each) => !others.has(each.destination)).map((each) => [each.destination, each]),
  );
  const own = new Map(
    present.filter((each) => each.ours && each.interface === device).map((each) => [each.destination, each]),
  );
  const tail = ['dev', device, 'proto', agentProtocol, 'table', table];
  return [
    ...[...wanted.values()].flatMap(({ destination, gateway, mtu }) => {
      const now = own.get(destination);
      const via = gateway === undefined ? [] : ['via', canonicalAddress(gateway)];
      if (now?.mtu === mtu && now.gateways[0] === via[1]) return [];
      return [['route', 'replace', destination, ...via, ...tail, 'mtu', String(mtu)]];
    }),
    ...[...own.keys()].filter((each) => !wanted.has(each)).map((each) => ['route', 'delete', each, ...tail]),
  ];
}
