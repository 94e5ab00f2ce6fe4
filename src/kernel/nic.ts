/**
 * A NIC of the node, and the bridge that takes its place: the `ip` commands that move addresses and routes from one to the other. They name
 * only what is still missing, so a move can be repeated.
 *
 * Not moved: routes of other tables than main, routes over several interfaces, temporary IPv6 addresses, link-local ones.
 */

import { bothFamilies } from '../net/address.ts';
import type { IpCommand } from './batch.ts';
import { type AddressJson, isInMainTable, mtuOf, type RouteJson, type ShownDevice } from './listings.ts';
import type { NicAddress, NicRoute } from './objects.ts';

/** What is found of a NIC or a bridge. */
export interface Nic {
  readonly index: number;
  readonly mac: string;
  /** In bytes. */
  readonly mtu: number;
  readonly up: boolean;
  /** Whether it has a link to the physical network. */
  readonly carrier: boolean;
  /** The kernel's bridge or bond that it is a member of. */
  readonly master: string | undefined;
  readonly addresses: readonly NicAddress[];
  readonly routes: readonly NicRoute[];
}

/** What a move needs to know of an interface. */
export function nicOf({ link, routes }: ShownDevice): Nic {
  const addresses = (link.addr_info ?? []).filter(({ scope, temporary }) => scope === 'global' && !temporary);
  const made = new Set(addresses.flatMap(({ noprefixroute, local }) => (noprefixroute ? [local] : [])));
  return {
    index: link.ifindex,
    mac: link.address ?? '',
    mtu: link.mtu ?? 0,
    up: link.flags?.includes('UP') ?? false,
    carrier: !link.flags?.includes('NO-CARRIER'),
    master: link.master,
    addresses: addresses.map(addressOf),
    routes: bothFamilies.flatMap((family) =>
      routes[family]
        .filter(isInMainTable)
        .filter(isMovable(made.size > 0))
        .map((route) => routeOf(family, route)),
    ),
  };
}

/** What must be done so that an interface is up and has addresses and routes. Routes that another interface has go over to it. */
export function bringUp(
  device: string,
  seen: Nic,
  addresses: readonly NicAddress[],
  routes: readonly NicRoute[],
): readonly IpCommand[] {
  const has = new Set(seen.addresses.map(({ cidr }) => cidr));
  const known = new Set(seen.routes.map(identity));
  // A route without a gateway first: gateways are reached by it.
  const ordered = [...routes.filter((each) => !each.gateway), ...routes.filter((each) => each.gateway)];
  return [
    ...(seen.up ? [] : [['link', 'set', 'dev', device, 'up']]),
    ...addresses
      .filter(({ cidr }) => !has.has(cidr))
      .map((address) => ['address', 'replace', ...words(address, device)]),
    ...ordered.filter((route) => !known.has(identity(route))).map((route) => replaceRoute(route, device)),
  ];
}

/** What must be done so that an interface no longer has these addresses: its routes to their networks go with them. */
export function takeAway(device: string, seen: Nic, addresses: readonly NicAddress[]): readonly IpCommand[] {
  const gone = new Set(addresses.map(({ cidr }) => cidr));
  // Backwards: with the first address of a network the kernel may take away the others of that network.
  return seen.addresses
    .filter(({ cidr }) => gone.has(cidr))
    .reverse()
    .map(({ cidr }) => ['address', 'delete', cidr, 'dev', device]);
}

/** What two looks at a NIC saw, together: addresses and routes of the first, and what the second has beside them. */
export function merged<T extends { readonly addresses: readonly NicAddress[]; readonly routes: readonly NicRoute[] }>(
  first: T,
  second: Nic,
): T {
  const cidrs = new Set(first.addresses.map(({ cidr }) => cidr));
  const routes = new Set(first.routes.map(identity));
  return {
    ...first,
    addresses: [...first.addresses, ...second.addresses.filter(({ cidr }) => !cidrs.has(cidr))],
    routes: [...first.routes, ...second.routes.filter((route) => !routes.has(identity(route)))],
  };
}

function words({ cidr, broadcast, peer, noRoute }: NicAddress, device: string): IpCommand {
  const [local = '', length = ''] = cidr.split('/');
  return [
    ...(peer === undefined ? [cidr] : [local, 'peer', `${peer}/${length}`]),
    ...(broadcast === undefined ? [] : ['broadcast', broadcast]),
    ...['dev', device],
    ...(cidr.includes(':') ? ['nodad'] : []),
    ...(noRoute ? ['noprefixroute'] : []),
  ];
}

function replaceRoute(route: NicRoute, device: string): IpCommand {
  const { family, destination, gateway, source, metric, protocol, scope, onlink, mtu } = route;
  const sameFamily = gateway?.includes(':') === (family === 'ipv6');
  return [
    ...['route', 'replace', destination === 'default' ? (family === 'ipv6' ? '::/0' : '0.0.0.0/0') : destination],
    ...(gateway === undefined ? [] : ['via', ...(sameFamily ? [] : ['inet6']), gateway]),
    ...['dev', device],
    ...(protocol === undefined ? [] : ['proto', protocol]),
    ...(scope === undefined || family === 'ipv6' ? [] : ['scope', scope]),
    ...(source === undefined ? [] : ['src', source]),
    ...(metric === undefined ? [] : ['metric', String(metric)]),
    ...(mtu === undefined ? [] : ['mtu', String(mtu)]),
    ...(onlink ? ['onlink'] : []),
  ];
}

/** Two routes of one identity are one route to the kernel, whatever interface they go through. */
function identity({ family, destination, gateway, metric = family === 'ipv6' ? 1024 : 0 }: NicRoute): string {
  return `${family} ${destination} ${gateway ?? ''} ${metric}`;
}

function addressOf({ local, prefixlen, broadcast, address, noprefixroute, dynamic }: AddressJson): NicAddress {
  return {
    cidr: `${local}/${prefixlen}`,
    ...(broadcast === undefined ? {} : { broadcast }),
    ...(address === undefined ? {} : { peer: address }),
    ...(noprefixroute ? { noRoute: true } : {}),
    ...(dynamic ? { leased: true } : {}),
  };
}

function routeOf(family: NicRoute['family'], route: RouteJson): NicRoute {
  const { dst = '', gateway = route.via?.host, prefsrc, metric, protocol, scope, flags = [] } = route;
  const mtu = mtuOf(route);
  return {
    family,
    destination: dst,
    ...(gateway === undefined ? {} : { gateway }),
    ...(prefsrc === undefined ? {} : { source: prefsrc }),
    ...(metric === undefined ? {} : { metric }),
    ...(protocol === undefined ? {} : { protocol: String(protocol) }),
    ...(scope === undefined ? {} : { scope: String(scope) }),
    ...(flags.includes('onlink') ? { onlink: true } : {}),
    ...(mtu === undefined ? {} : { mtu }),
  };
}

/** The kernel adds the route to an address's own network by itself, unless `noprefixroute` forbids it. */
const isMovable =
  (withoutRoutes: boolean) =>
  ({ dst = '', type, protocol, gateway, nexthops }: RouteJson): boolean =>
    (type === undefined || type === 'unicast') &&
    nexthops === undefined &&
    !/^(fe80|ff00):/.test(dst) &&
    (protocol !== 'kernel' || gateway !== undefined || withoutRoutes);
