/** The number of each Vpc's node link, which names its interfaces and addresses on every node. */

import { createHash } from 'node:crypto';
import type { Inputs } from '../../model/facts.ts';
import { migratingIPs, subnetsOfVpc } from '../../model/indexes.ts';
import { serviceLinkName } from '../../model/port-names.ts';
import { byAge } from '../../model/precedence.ts';
import type { Derivation } from '../../store/store.ts';
import { numbersOf } from './numbers.ts';

/** How many cables fit into their network: a /30 each. */
const mostCables = 4096;

/** A Vpc may need a service link for the probes of a migrating machine. */
const migratesMachines: Derivation<Inputs, boolean> = {
  name: 'migratesMachines',
  compute: (world, vpc) => world.list(subnetsOfVpc, vpc).some((subnet) => world.count(migratingIPs, subnet) > 0),
};

const nodeLinkNumbers: Derivation<Inputs, ReadonlyMap<string, number>> = {
  name: 'nodeLinkNumbers',
  compute(world) {
    const vpcs = world
      .all('Vpc')
      .flatMap((name) => world.get('Vpc', name) ?? [])
      .sort(byAge);
    return numbersOf(mostCables, (name) => createHash('sha256').update(name).digest().readUInt32BE(0), [
      ...vpcs,
      ...vpcs
        .filter(({ meta, spec }) => spec.servicesForNodes?.length || world.derive(migratesMachines, meta.name))
        .map(({ meta, serviceLink }) => ({ meta: { name: serviceLinkName(meta.name) }, link: serviceLink })),
    ]);
  },
};

/** The number of a Vpc's node link, or of a service link by its name; `undefined` if none is left. */
export const nodeLinkNumber: Derivation<Inputs, number | undefined> = {
  name: 'nodeLinkNumber',
  compute: (world, vpc) => world.derive(nodeLinkNumbers, '').get(vpc),
};
