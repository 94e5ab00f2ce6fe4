/**
 * The service link of a Vpc: a switch behind its router, with the Vpc's load balancers and a port for each node. The nodes are trusted: their
 * packet filters send only to the listed Services, and accept only answers.
 */

import type { Inputs } from '../../model/facts.ts';
import { serviceLinkPortName } from '../../model/port-names.ts';
import { parseCidr } from '../../net/cidr.ts';
import { asNetwork } from '../../net/text.ts';
import { chassisOfNode } from '../../node/attachments/node-attachments.ts';
import { serviceLinkSwitchName } from '../../northbound/names.ts';
import { sizeCheckTowardsNodes } from '../../northbound/path-mtu.ts';
import { ipOf, loadBalancerGroupOf, map, type Northbound, routerOf, row, uuidOf } from '../../northbound/rows.ts';
import { unservedRows } from '../../northbound/unhandled-service-ips.ts';
import type { Row } from '../../reconcile/output.ts';
import type { World } from '../../store/store.ts';
import {
  hasServiceLink,
  serviceLinkCidrs,
  serviceLinkPorts,
  serviceLinkRanges,
  serviceLinkRouter,
} from '../../topology/addressing/service-links.ts';
import { hasWayOut } from '../../topology/egress/egress.ts';
import { routerPriority } from '../../topology/egress/priorities.ts';
import { offeredServices } from '../../topology/services/offered-services.ts';
import { clientsOfVpc } from '../../topology/services/shared-services.ts';

/** The rows; none without a link. */
export function serviceLinkRows(context: Northbound, world: World<Inputs>, vpc: string): readonly Row[] {
  if (!world.derive(hasServiceLink, vpc)) return [];
  const owner = `Vpc/${vpc}`;
  const name = serviceLinkSwitchName(vpc);
  const router = routerOf(context, vpc);
  const logicalSwitch = uuidOf(context, 'Logical_Switch', owner, 'services');
  const routerPort = {
    name: `${name}/router`,
    mac: serviceLinkRouter.mac,
    ...sizeCheckTowardsNodes(world, vpc),
    networks: new Set(serviceLinkCidrs(serviceLinkRouter)),
  };
  const switchPort = {
    name: `${name}/switch`,
    type: 'router',
    addresses: new Set(['router']),
    options: map({ 'router-port': routerPort.name }),
  };
  const offered = world
    .derive(offeredServices, vpc)
    .flatMap((key) => world.get('Service', key)?.clusterIPs ?? [])
    .map((address) => `${address}/${address.includes(':') ? 128 : 32}`);
  return [
    row(context, 'Logical_Switch', owner, 'services', {
      name,
      load_balancer_group: new Set([loadBalancerGroupOf(context, vpc)]),
    }),
    row(context, 'Logical_Router_Port', owner, 'services', routerPort, router),
    row(context, 'Logical_Switch_Port', owner, 'services', switchPort, logicalSwitch),
    ...[...world.derive(serviceLinkPorts, vpc)].map(([node, { mac, ipv4, ipv6 }]) => {
      const columns = {
        name: serviceLinkPortName(vpc, node),
        addresses: new Set([`${mac} ${ipv4} ${ipv6}`]),
        options: map({ 'requested-chassis': world.derive(chassisOfNode, node) }),
      };
      return row(context, 'Logical_Switch_Port', owner, `services/node/${node}`, columns, logicalSwitch);
    }),
    // Answers to a client of a shared Service return through the client's node.
    ...world.derive(clientsOfVpc, vpc).flatMap(({ node, family, alias }) => {
      const nexthop = world.derive(serviceLinkPorts, vpc).get(node)?.[family];
      if (nexthop === undefined) return [];
      const columns = { ip_prefix: asNetwork(alias), nexthop, policy: 'dst-ip' };
      return [row(context, 'Logical_Router_Static_Route', owner, `services/client/${alias}`, columns, router)];
    }),
    // A private Vpc has no join switch, whose row has the same key.
    ...unservedRows(context, owner, logicalSwitch, offered),
    // Where there is a way out, the policies of egress would take the answers.
    ...(world.derive(hasWayOut, vpc) ? (['ipv4', 'ipv6'] as const) : []).map((family) => {
      const match = serviceLinkRanges(world, vpc)
        .filter((range) => parseCidr(range)?.family === family)
        .map((range) => `${ipOf(family)}.dst == ${range}`)
        .join(' || ');
      const columns = { priority: routerPriority.local, match, action: 'allow' };
      return row(context, 'Logical_Router_Policy', owner, `services/${family}`, columns, router);
    }),
  ];
}
