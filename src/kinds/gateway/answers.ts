/**
 * How the answers of pods that are reached through a Gateway get back to it, whichever way their Subnet leaves: those of
 * a pod with a floating address, and what the endpoints of Services send from the port on which they serve.
 */

import type { Inputs } from '../../model/facts.ts';
import { type Family, familyOf, formatAddress } from '../../net/address.ts';
import { answersOf, towards } from '../../northbound/egress-matches.ts';
import {
  answeringPodsOf,
  floatingPodsOf,
  gatewayBalancersOf,
  gatewayRouterOf,
  groupName,
  ipOf,
  map,
  type Northbound,
  routerOf,
  row,
  uuidOf,
} from '../../northbound/rows.ts';
import type { Uuid } from '../../ovsdb/index.ts';
import type { Row } from '../../reconcile/output.ts';
import { stampName } from '../../reconcile/ownership.ts';
import type { World } from '../../store/store.ts';
import { everything } from '../../topology/egress/egress.ts';
import type { GatewayWay } from '../../topology/egress/gateways.ts';
import { natPriority, routerPriority } from '../../topology/egress/priorities.ts';
import { type AnswerPort, answerPorts } from '../../topology/services/gateway-endpoints.ts';
import { servicesOfGateway } from '../../topology/services/gateway-services.ts';
import { partlyHidden } from '../../topology/services/hidden-endpoints.ts';

/**
 * The rows. Pods join the port groups, and Services the group of load balancers, so one more of them changes neither
 * policy nor router.
 */
export function answerRows(context: Northbound, world: World<Inputs>, way: GatewayWay): readonly Row[] {
  const { name } = way;
  const owner = `Gateway/${name}`;
  const matches = world.get('Database', 'northbound')?.features?.includes('nat-match') === true;
  return [
    ...(world.derive(servicesOfGateway, name).length > 0
      ? [row(context, 'Load_Balancer_Group', owner, '', { name: stampName(context.installation, owner) })]
      : []),
    ...back(context, way, 'floating', floatingPodsOf(context, name), routerPriority.floating),
    ...world.derive(answerPorts, name).flatMap((answer) => {
      const { protocol, port } = answer;
      const pods = answeringPodsOf(context, name, protocol, port);
      return [
        ...back(context, way, `answers/${protocol}/${port}`, pods, routerPriority.answers, (family) =>
          answersOf(context, name, answer, family),
        ),
        ...(matches ? questionRows(context, world, way, answer) : []),
      ];
    }),
  ];
}

/** The group of load balancers that a Gateway's router uses; none before the first Service. */
export const balancersOf = (context: Northbound, world: World<Inputs>, gateway: string): ReadonlySet<Uuid> =>
  new Set(world.derive(servicesOfGateway, gateway).length > 0 ? [gatewayBalancersOf(context, gateway)] : []);

/** A port group, and for each family the policy that sends what its pods say to the Gateway. */
function back(
  context: Northbound,
  { name, vpc, transit }: GatewayWay,
  key: string,
  pods: Uuid,
  priority: number,
  matchOf = (family: Family): string => sourceIs(pods, family),
): readonly Row[] {
  const owner = `Gateway/${name}`;
  return [
    row(context, 'Port_Group', owner, key, { name: groupName(pods), external_ids: map({ gateway: name }) }),
    ...transit.map(({ family, gateway }) => {
      const columns = {
        priority,
        match: matchOf(family),
        action: 'reroute',
        nexthops: new Set([formatAddress(gateway)]),
      };
      return row(context, 'Logical_Router_Policy', owner, `${key}/${family}`, columns, routerOf(context, vpc));
    }),
  ];
}

const sourceIs = (pods: Uuid, family: Family): string => `${ipOf(family)}.src == $${groupName(pods)}_${ipOf(family)}`;

/**
 * A server can also ask from the port on which it serves (DNS, NTP, SIP). Its question takes the way of the answers, so
 * it needs an address for which answers come back, unless the pod keeps its own.
 */
function questionRows(
  context: Northbound,
  world: World<Inputs>,
  { name, transit, addresses }: GatewayWay,
  answer: AnswerPort,
): readonly Row[] {
  const owner = `Gateway/${name}`;
  return transit.flatMap(({ family }) => {
    const address = addresses.find((text) => familyOf(text) === family);
    if (address === undefined) return [];
    const port = `${answer.protocol}/${answer.port}/${family}`;
    const nat = (key: string, match: string): Row => {
      const columns = {
        type: 'snat',
        external_ip: address,
        logical_ip: everything[family],
        match,
        priority: natPriority.answers,
      };
      return row(context, 'NAT', owner, key, columns, gatewayRouterOf(context, name));
    };
    const groups = world.derive(partlyHidden, name).get(port);
    if (!groups) return [nat(`answers/${port}`, answersOf(context, name, answer, family))];
    return groups.flatMap((group) => {
      const key = `answers/${port}${group.key}`;
      const set = groupName(uuidOf(context, 'Address_Set', owner, key));
      const source = `${ipOf(family)}.src == $${set} && ${answer.protocol.toLowerCase()}.src == ${answer.port}`;
      return [
        row(context, 'Address_Set', owner, key, { name: set, addresses: new Set(group.addresses) }),
        nat(key, `${source}${towards(family, group.from)}`),
      ];
    });
  });
}
