/**
 * The Services that private Vpcs offer to the nodes, as an agent knows them. Only the controller knows in which Vpc a pod of another node is, so
 * the agent follows the Vpc's status. The spec must agree, so that the admin can withdraw an offer while no controller runs.
 */
import type { Inputs } from '../../model/facts.ts';
import { keyOf } from '../../model/meta.ts';
import type { Derivation, World } from '../../store/store.ts';
import { hasServiceLink } from '../addressing/service-links.ts';

/** The fields in which a private Vpc lists its own Services. */
export const serviceLists = ['servicesForNodes', 'exposedServices', 'sharedServices'] as const;
export type ServiceList = (typeof serviceLists)[number];

/** The keys of the Services in a list of the spec; none if nodes are attached to the Vpc. */
export const listedBy = (world: World<Inputs>, vpc: string, field: ServiceList): readonly string[] =>
  world.derive(hasServiceLink, vpc) ? (world.get('Vpc', vpc)?.spec[field] ?? []).map(keyOf) : [];

/** The keys of the Services that one Vpc has in a list, both in its spec and in its status. */
export function offeredBy(
  world: World<Inputs>,
  vpc: string,
  field: ServiceList = 'servicesForNodes',
): readonly string[] {
  const listed = listedBy(world, vpc, field);
  if (listed.length === 0) return [];
  const confirmed = world.get('Vpc', vpc)?.[field === 'servicesForNodes' ? 'offered' : field] ?? [];
  return confirmed.filter((key) => listed.includes(key));
}

const exposingVpcs: Derivation<Inputs, ReadonlyMap<string, string>> = {
  name: 'exposingVpcs',
  compute: (world) =>
    new Map(
      world.all('Vpc').flatMap((vpc) => offeredBy(world, vpc, 'exposedServices').map((key) => [key, vpc] as const)),
    ),
};

/** The Vpc that exposes a Service at its NodePorts. */
export const exposingVpc: Derivation<Inputs, string | undefined, [service: string]> = {
  name: 'exposingVpc',
  compute: (world, key) => world.derive(exposingVpcs, '').get(key),
};

/** The Vpc that offers each Service. */
export const offeringVpcs: Derivation<Inputs, ReadonlyMap<string, string>> = {
  name: 'offeringVpcs',
  compute: (world) =>
    new Map(world.all('Vpc').flatMap((vpc) => offeredBy(world, vpc).map((key) => [key, vpc] as const))),
};

/** A derivation of its own, so that one offer concerns no other Service. */
export const isOffered: Derivation<Inputs, boolean> = {
  name: 'isOffered',
  compute: (world, key) => world.derive(offeringVpcs, '').has(key),
};
