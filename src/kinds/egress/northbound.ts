/**
 * An Egress in OVN_Northbound: a `Port_Group` that its pods join, a policy of each family in the Vpc's router that sends
 * them to the Gateways, and source NAT there. So a pod more costs one element of a set.
 */

import type { Inputs } from '../../model/facts.ts';
import { subnetsOfVpc } from '../../model/indexes.ts';
import { gatewayExternalPortName } from '../../model/port-names.ts';
import { type Family, formatAddress } from '../../net/address.ts';
import { egressGroupOf, egressTraffic } from '../../northbound/egress-matches.ts';
import { switchPortName } from '../../northbound/names.ts';
import { gatewayRouterOf, groupName, map, type Northbound, routerOf, row, uuidOf } from '../../northbound/rows.ts';
import { type Contribution, nothing, type Row, type Translation } from '../../reconcile/output.ts';
import type { Derivation, World } from '../../store/store.ts';
import { matchesNat, nexthopsOf, sourceAddress } from '../../topology/egress/carriers.ts';
import { everything } from '../../topology/egress/egress.ts';
import { type EgressWay, egressWay } from '../../topology/egress/egress-gateways.ts';
import type { GatewayWay } from '../../topology/egress/gateways.ts';
import { egressNatPriority, gatewayRouterPriority, routerPriority } from '../../topology/egress/priorities.ts';
import { egressesOfVpc } from '../../topology/egress/selected-pods.ts';

/** The rows of one Egress. */
export function northbound(context: Northbound, world: World<Inputs>, name: string): Translation {
  const egress = world.get('Egress', name);
  const way = world.derive(egressWay, name);
  if (!egress || way?.vpc === undefined || way.state === 'held')
    return { resolved: false, isNew: egress?.vpc === undefined, output: nothing };
  const { vpc } = way;
  const place = world.derive(egressesOfVpc, vpc).find((each) => each.name === name)?.place ?? 0;
  const group = row(context, 'Port_Group', `Egress/${name}`, '', {
    name: groupName(egressGroupOf(context, name)),
    // Explains the opaque name of the group to readers of the database.
    external_ids: map({ vpc, egress: name }),
  });
  const families =
    way.state === 'waiting'
      ? []
      : (['ipv4', 'ipv6'] as const).flatMap((family) => {
          const traffic = egressTraffic(context, egress, family);
          if (traffic === undefined) return [];
          return [
            ...policyRows(context, way, { name, vpc, family, place, match: traffic.out }),
            ...way.gateways
              .filter(({ transit }) => transit.some((link) => link.family === family))
              .flatMap((gateway) =>
                egress.spec.snat === 'Disabled'
                  ? [returnRow(context, name, gateway, family, traffic.back)]
                  : matchesNat(world)
                    ? natRow(context, egress, gateway, { family, place, match: traffic.out })
                    : // Each pod's IP has its own.
                      [],
              ),
          ];
        });
  return {
    resolved: true,
    output: { rows: [group, ...families], contributions: switchPorts(context, world, vpc, group) },
  };
}

/**
 * Each Subnet's port to the router is in the group, so that no pod is the first of its switch there (docs/decisions/incremental-northd.md). If the
 * Subnets contributed them, a new Egress would change every switch: an owner's first row remembers its contributions.
 */
function switchPorts(context: Northbound, world: World<Inputs>, vpc: string, group: Row): readonly Contribution[] {
  return world.derive(writtenSubnets, vpc).map((subnet) => ({
    table: 'Port_Group',
    row: group.uuid,
    column: 'ports',
    element: uuidOf(context, 'Logical_Switch_Port', `Subnet/${subnet}`),
  }));
}

const writtenSubnets: Derivation<Inputs, readonly string[]> = {
  name: 'writtenSubnets',
  compute: (world, vpc) =>
    world
      .list(subnetsOfVpc, vpc)
      .filter((name) => world.get('Subnet', name)?.spec.type !== 'External' && world.get('Port', switchPortName(name))),
};

interface Traffic {
  readonly family: Family;
  readonly place: number;
  readonly match: string;
}

/** Without a next hop of this family everything is dropped: no packet may leave with an unexpected source address. */
function policyRows(
  context: Northbound,
  way: EgressWay,
  { name, vpc, family, place, match }: Traffic & { readonly name: string; readonly vpc: string },
): readonly Row[] {
  const nexthops = new Set(nexthopsOf(way, family));
  const policy = (key: string, columns: Row['columns']): Row =>
    row(context, 'Logical_Router_Policy', `Egress/${name}`, key, columns, routerOf(context, vpc));
  if (nexthops.size === 0) return [policy(family, { priority: place, match, action: 'drop', nexthops })];
  return [
    policy(family, { priority: place, match, action: 'reroute', nexthops }),
    // OVN ignores the first one as soon as the link to a Gateway is gone.
    policy(`rest/${family}`, { priority: routerPriority.egressRest, match, action: 'drop' }),
  ];
}

function natRow(
  context: Northbound,
  { meta, spec }: Inputs['Egress'],
  gateway: GatewayWay,
  { family, place, match }: Traffic,
): readonly Row[] {
  const address = sourceAddress(gateway, family, spec.snatAddresses);
  if (address === undefined) return [];
  const columns = {
    type: 'snat',
    external_ip: address,
    logical_ip: everything[family],
    match,
    priority: egressNatPriority(place),
  };
  const router = gatewayRouterOf(context, gateway.name);
  return [row(context, 'NAT', `Egress/${meta.name}`, `${gateway.name}/${family}`, columns, router)];
}

/** The way in for answers that were not translated. */
function returnRow(
  context: Northbound,
  name: string,
  { name: gateway, transit }: GatewayWay,
  family: Family,
  match: string,
): Row {
  const { vpc } = transit.find((link) => link.family === family)!;
  const columns = {
    priority: gatewayRouterPriority.untranslated,
    match: `inport == "${gatewayExternalPortName(gateway)}" && ${match}`,
    action: 'reroute',
    nexthops: new Set([formatAddress(vpc)]),
  };
  const router = gatewayRouterOf(context, gateway);
  return row(context, 'Logical_Router_Policy', `Egress/${name}`, `${gateway}/${family}`, columns, router);
}
