/** Outside of a private Vpc, the tracked connections to its Services name relay ports instead of endpoints. */
import type { Inputs } from '../../model/facts.ts';
import type { World } from '../../store/store.ts';
import { sharingVpcs } from '../../topology/addressing/service-links.ts';
import { exposingVpc, offeredBy } from '../../topology/services/offers-in-status.ts';
import { relaysOf, throughRelays } from '../../topology/services/relay-ports.ts';
import { type ServiceRoute, serviceRoutes } from '../../topology/services/services.ts';

/** The default Vpc reaches the endpoints of a shared Service at their relay ports. */
export function sharedRoutes(
  world: World<Inputs>,
  key: string,
  routes: readonly ServiceRoute[],
): readonly ServiceRoute[] {
  return world.derive(sharingVpcs, '').flatMap((vpc) => {
    const link = world.get('Vpc', vpc)?.serviceLink;
    if (link === undefined || !offeredBy(world, vpc, 'sharedServices').includes(key)) return [];
    return routes.map((route) => throughRelays(world.derive(relaysOf, vpc, 'sharedServices'), key, route, link));
  });
}

/** Nodes reach the endpoints of an exposed Service through both links of its Vpc. */
function exposedRoutes(world: World<Inputs>, key: string, routes: readonly ServiceRoute[]): readonly ServiceRoute[] {
  const vpc = world.get('Service', key)?.type === 'ClusterIP' ? undefined : world.derive(exposingVpc, key);
  if (vpc === undefined) return [];
  const { link, serviceLink } = world.get('Vpc', vpc) ?? {};
  const relays = world.derive(relaysOf, vpc, 'exposedServices');
  return [link, serviceLink].flatMap((number) =>
    number === undefined ? [] : routes.map((route) => throughRelays(relays, key, route, number)),
  );
}

/** The ports of a Service, with its endpoints and with their relay ports. */
export function withRelayedRoutes(world: World<Inputs>, key: string): readonly ServiceRoute[] {
  const routes = world.derive(serviceRoutes, key);
  return [...routes, ...sharedRoutes(world, key, routes), ...exposedRoutes(world, key, routes)];
}
