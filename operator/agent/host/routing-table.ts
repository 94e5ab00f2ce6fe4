/** Reads the main routing table of the network namespace that the agent is in (ip-route(8)). */
import { formatCidr, parseCidr } from '../../../src/net/cidr.ts';
import type { HostRoute } from '../../../src/node/facts.ts';
import { runCommand } from './command.ts';
import { isInMainTable, parseList, type RouteJson, type ShownDevice } from './show-device.ts';

/** `rtm_protocol` of the agent's routes (rtnetlink(7)). No program in iproute2's list has this number, so it marks them as the agent's. */
export const agentProtocol = '83';

/** A route, and whether the agent created it. */
export interface KernelRoute extends HostRoute {
  readonly ours: boolean;
}

/** All routes of the main table, IPv4 first, without those to link-local networks. */
export async function readRoutes(): Promise<readonly KernelRoute[]> {
  const tables = await Promise.all(
    (['-4', '-6'] as const).map(async (family) => {
      const json = await runCommand('ip', [family, '-j', 'route', 'show', 'table', 'main']);
      return parseRoutes(json, family === '-4' ? '0.0.0.0/0' : '::/0');
    }),
  );
  return tables.flat();
}

/** Reads the output of `ip -j route show`; `everything` is what it calls `default`. */
export function parseRoutes(json: string, everything: '0.0.0.0/0' | '::/0'): readonly KernelRoute[] {
  return kernelRoutes(parseList<RouteJson>(json), everything);
}

/** The routes of the main table through an interface, IPv4 first, without those to link-local networks. */
export function routesThrough({ routes }: ShownDevice): readonly KernelRoute[] {
  return [
    ...kernelRoutes(routes.ipv4.filter(isInMainTable), '0.0.0.0/0'),
    ...kernelRoutes(routes.ipv6.filter(isInMainTable), '::/0'),
  ];
}

function kernelRoutes(routes: readonly RouteJson[], everything: '0.0.0.0/0' | '::/0'): readonly KernelRoute[] {
  return routes.flatMap((route) => {
    const { dst = 'default', protocol } = route;
    const length = everything === '::/0' ? 128 : 32;
    const network = parseCidr(dst === 'default' ? everything : dst.includes('/') ? dst : `${dst}/${length}`);
    if (!network || /^fe[89ab]/.test(dst)) return [];
    const hops = [route, ...(route.nexthops ?? [])];
    const device = hops.find(({ dev }) => dev !== undefined)?.dev;
    return [
      {
        destination: formatCidr(network),
        gateways: hops.flatMap(({ gateway, via }) => gateway ?? via?.host ?? []),
        ...(device === undefined ? {} : { interface: device }),
        ours: String(protocol) === agentProtocol,
      },
    ];
  });
}
