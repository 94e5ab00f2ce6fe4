/** What a router needs to reach the pods that its peer has on physical networks, and no other host there. */
import type { Inputs } from '../../model/facts.ts';
import { type Cidr, formatCidr, overlaps, parseCidr } from '../../net/cidr.ts';
import { waysToPhysicalPods } from '../../northbound/peered-pods.ts';
import { type Columns, ipOf, type Northbound, routerOf, row } from '../../northbound/rows.ts';
import type { Row } from '../../reconcile/output.ts';
import type { World } from '../../store/store.ts';
import { defaultRoutes } from '../../topology/egress/egress.ts';
import { routerPriority } from '../../topology/egress/priorities.ts';
import type { PeeringSide } from '../../topology/peerings/peerings.ts';

/** The rows in the router of `own`. */
export function physicalPodRows(
  context: Northbound,
  world: World<Inputs>,
  owner: string,
  own: PeeringSide,
  other: PeeringSide,
): readonly Row[] {
  const router = routerOf(context, own.vpc);
  const policy = (key: string, columns: Columns<'Logical_Router_Policy'>): Row =>
    row(context, 'Logical_Router_Policy', owner, `${own.vpc}/${key}`, columns, router);
  const toPods = waysToPhysicalPods(context, own, other).map(({ family, match, nexthop }) =>
    policy(`pods/${family}`, {
      priority: routerPriority.peeredPods,
      match,
      action: 'reroute',
      nexthops: new Set([nexthop]),
    }),
  );
  // OVN asks policies only for packets that have a route. What had none before is still dropped, unless it is for a pod.
  const routes = other.physical.flatMap(({ range }) => {
    const match = withoutRoute(world, own.vpc, range);
    if (match === undefined) return [];
    const text = formatCidr(range);
    const route = { ip_prefix: text, nexthop: other.address[range.family], policy: 'dst-ip' };
    return [
      row(context, 'Logical_Router_Static_Route', owner, `${own.vpc}/${text}`, route, router),
      policy(`hosts/${text}`, { priority: routerPriority.drop, match, action: 'drop' }),
    ];
  });
  return [...toPods, ...routes];
}

/** Matches the part of a range to which a Vpc has no route; `undefined` if a route to the range would displace one of the Vpc's. */
function withoutRoute(world: World<Inputs>, vpc: string, range: Cidr): string | undefined {
  if (world.derive(defaultRoutes, vpc).some(({ family }) => family === range.family)) return undefined;
  const routes = world.get('Vpc', vpc)?.spec.staticRoutes ?? [];
  if (routes.some(({ source = '' }) => parseCidr(source)?.family === range.family)) return undefined;
  const routed = routes
    .flatMap(({ destination = '' }) => parseCidr(destination) ?? [])
    .filter((each) => overlaps(each, range));
  if (routed.some(({ prefix }) => prefix <= range.prefix)) return undefined;
  const field = `${ipOf(range.family)}.dst`;
  const except = routed.length === 0 ? '' : ` && ${field} != {${routed.map(formatCidr).join(', ')}}`;
  return `${field} == ${formatCidr(range)}${except}`;
}
