/** The number of each Vpc's node link, which names its interfaces and addresses on every node. */

import { createHash } from 'node:crypto';
import type { VpcSpec } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { gatewaysOfVpc, migratingIPs, subnetsOfVpc } from '../../model/indexes.ts';
import { gatewayLinkName, serviceLinkName } from '../../model/port-names.ts';
import { byAge } from '../../model/precedence.ts';
import { entriesOf, serviceLists } from '../../model/service-entries.ts';
import { vpcsByLink } from '../../model/tenant-indexes.ts';
import type { Derivation, World } from '../../store/store.ts';
import { numbersOf } from '../claims/numbers.ts';

/** How many veth pairs fit into their network: a /30 each. */
export const mostVeths = 4096;

/** A Vpc may need a service link for the probes of a migrating machine. */
const migratesMachines: Derivation<Inputs, boolean> = {
  name: 'migratesMachines',
  compute: (world, vpc) => world.list(subnetsOfVpc, vpc).some((subnet) => world.count(migratingIPs, subnet) > 0),
};

/** Whether a Vpc lists Services for which it needs a service link. */
export const listsOwnServices = (spec: VpcSpec): boolean =>
  serviceLists.some((field) => entriesOf(spec, field).length > 0);

/** The Gateways of a Vpc that use the address of a node. */
export const nodeGatewaysOf = (world: World<Inputs>, vpc: string): readonly string[] =>
  world.list(gatewaysOfVpc, vpc).filter((name) => world.get('Gateway', name)?.spec.external.nodeAddress);

/** The links of these Gateways. An agent knows only those in the Vpc's status. */
const gatewayLinkClaims: Derivation<Inputs, Parameters<typeof numbersOf>[2]> = {
  name: 'gatewayLinkClaims',
  compute(world, vpc) {
    const stored = new Map(world.get('Vpc', vpc)?.nodeGateways?.map(({ name, link }) => [name, link]));
    const names = new Set([...stored.keys(), ...nodeGatewaysOf(world, vpc)]);
    return [...names].map((name) => ({ meta: { name: gatewayLinkName(name) }, link: stored.get(name) }));
  },
};

const nodeLinkNumbers: Derivation<Inputs, ReadonlyMap<string, number>> = {
  name: 'nodeLinkNumbers',
  compute(world) {
    const vpcs = world
      .all('Vpc')
      .flatMap((name) => world.get('Vpc', name) ?? [])
      .sort(byAge);
    return numbersOf(mostVeths, (name) => createHash('sha256').update(name).digest().readUInt32BE(0), [
      ...vpcs,
      ...vpcs
        .filter(({ meta, spec }) => listsOwnServices(spec) || world.derive(migratesMachines, meta.name))
        .map(({ meta, serviceLink }) => ({ meta: { name: serviceLinkName(meta.name) }, link: serviceLink })),
      ...vpcs.flatMap(({ meta }) => world.derive(gatewayLinkClaims, meta.name)),
    ]);
  },
};

/** The number of a Vpc's node link, or of a service link or a Gateway's link by its name; `undefined` if none is left. */
export const nodeLinkNumber: Derivation<Inputs, number | undefined> = {
  name: 'nodeLinkNumber',
  compute(world, name) {
    // Vpcs choose first, so only another Vpc can take a stored number away.
    const stored = world.get('Vpc', name)?.link;
    if (stored !== undefined && stored < mostVeths && world.count(vpcsByLink, String(stored)) === 1) return stored;
    return world.derive(nodeLinkNumbers, '').get(name);
  },
};
