/** The addresses to which a Vpc gives a meaning of its own. In a private Vpc they may equal those of nodes or of other hosts outside. */

import type { Inputs } from '../../model/facts.ts';
import { subnetsOfVpc } from '../../model/indexes.ts';
import { type Cidr, parseCidrs } from '../../net/cidr.ts';
import type { Derivation } from '../../store/store.ts';
import { reachedByVpc } from './peered-ranges.ts';

/** The ranges of a Vpc's Subnets, of its peers, and of its routes other than default routes. */
export const rangesUsedIn: Derivation<Inputs, readonly Cidr[], [vpc: string]> = {
  name: 'rangesUsedIn',
  compute(world, vpc) {
    const { staticRoutes = [], policyRoutes = [] } = world.get('Vpc', vpc)?.spec ?? {};
    return parseCidrs([
      ...world.list(subnetsOfVpc, vpc).flatMap((name) => world.get('Subnet', name)?.spec.cidrs ?? []),
      ...(world.derive(reachedByVpc, '').get(vpc) ?? []).flatMap(({ cidrs }) => cidrs),
      ...staticRoutes.flatMap(({ destination }) => destination ?? []),
      ...policyRoutes.flatMap(({ action, destinations = [] }) => (action === 'Reroute' ? destinations : [])),
    ]).filter(({ prefix }) => prefix > 0);
  },
};
