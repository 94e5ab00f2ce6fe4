/** Warns of routes whose next hop is a port that may not forward. Such a route is valid and carries nothing. */

import type { Inputs } from '../../model/facts.ts';
import type { World } from '../../store/store.ts';
import { holderOfAddress } from '../addressing/ip-findings.ts';
import { acceptedSubnetsOf } from '../subnets/subnets.ts';
import { mayForward } from './forwarding.ts';

/** A route of a Vpc or of an interface. */
interface Route {
  readonly name: string;
  readonly nextHops?: readonly string[];
  readonly forwarding?: boolean;
}

/** The note on the first of these routes whose next hop drops its packets; else empty. */
function firstDropping(world: World<Inputs>, vpc: string, routes: readonly Route[]): string {
  for (const { name, nextHops = [], forwarding } of routes)
    for (const hop of nextHops) {
      const [key] = world.derive(acceptedSubnetsOf, vpc).flatMap((subnet) => holderOfAddress(world, subnet, hop) ?? []);
      const ip = key === undefined ? undefined : world.get('IP', key);
      // Routers and Gateways have IPs too.
      if (!ip || (ip.made && ip.spec.target?.kind !== 'Pod') || (forwarding && mayForward(ip))) continue;
      const fix = forwarding
        ? 'Create an IP with this address for the pod or machine that forwards'
        : `Vpc ${vpc} needs a static route by destination with this next hop and forwarding: true`;
      return `Next hop ${hop} of route ${name} drops packets that are not addressed to it. ${fix}.`;
    }
  return '';
}

/** The same for routes that have no field `forwarding`, and so depend on a static route of the Vpc with the same next hop. */
export function droppingHopOf(world: World<Inputs>, vpc: string, routes: readonly Route[]): string {
  const forwards = (hop: string): boolean =>
    world.get('Vpc', vpc)?.spec.staticRoutes?.some((route) => route.forwarding && route.nextHops?.includes(hop)) ??
    false;
  return firstDropping(
    world,
    vpc,
    routes.flatMap(({ name, nextHops = [] }) =>
      nextHops.map((hop) => ({ name, nextHops: [hop], forwarding: forwards(hop) })),
    ),
  );
}

/** The note on the static routes and policy routes of a Vpc. */
export const droppingNextHop = (world: World<Inputs>, { meta, spec }: Inputs['Vpc']): string =>
  firstDropping(world, meta.name, spec.staticRoutes ?? []) || droppingHopOf(world, meta.name, spec.policyRoutes ?? []);
