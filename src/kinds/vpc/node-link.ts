/**
 * The node link of a Vpc: a switch with one port of type `localport` behind the Vpc's router. The port has the same address on every node, and
 * what it sends and receives never leaves its node (ovn-nb(5), Logical_Switch_Port, type). So the rows don't depend on nodes, Subnets or pods.
 */

import type { Inputs } from '../../model/facts.ts';
import { linkPortName } from '../../model/port-names.ts';
import { type Family, parseAddress } from '../../net/address.ts';
import { formatCidr, networkOfOne, parseCidr } from '../../net/cidr.ts';
import { internalRanges, linkEnds } from '../../net/internal-ranges.ts';
import { macOf } from '../../net/mac.ts';
import { isIPv6Text } from '../../net/text.ts';
import { repliesToNode } from '../../northbound/egress-matches.ts';
import { linkRouterPortName, linkSwitchName, linkSwitchPortName } from '../../northbound/names.ts';
import { sizeCheckTowardsNodes } from '../../northbound/path-mtu.ts';
import { ipOf, map, type Northbound, routerOf, row, uuidOf } from '../../northbound/rows.ts';
import type { Row } from '../../reconcile/output.ts';
import type { World } from '../../store/store.ts';
import { exposesServices, hasWayOut } from '../../topology/egress/egress.ts';
import { routerPriority } from '../../topology/egress/priorities.ts';
import { clusterServices, hasNodeLink } from '../../topology/services/cluster-services.ts';
import { dnsQueryRows } from './dns-queries.ts';

const families = ['ipv4', 'ipv6'] as const;

/** The networks that the router of a Vpc reaches through the node link; none without one. */
export function linkNetworks(world: World<Inputs>, vpc: string): readonly string[] {
  if (!world.derive(hasNodeLink, vpc)) return [];
  const services = world.derive(clusterServices, vpc).flatMap(({ addresses }) => addresses.map(hostNetwork));
  return [...families.map((family) => internalRanges.nodeLink[family]), ...new Set(services)];
}

/** The rows; none without a link. */
export function linkRows(context: Northbound, world: World<Inputs>, vpc: string): readonly Row[] {
  const networks = linkNetworks(world, vpc);
  if (networks.length === 0) return [];
  const owner = `Vpc/${vpc}`;
  const router = routerOf(context, vpc);
  const logicalSwitch = uuidOf(context, 'Logical_Switch', owner, 'link');
  const end = (side: 'router' | 'node') => families.map((family) => linkEnds[family][side]);
  const macOfEnd = (side: 'router' | 'node') => macOf(parseAddress(linkEnds.ipv4[side])!);
  return [
    row(context, 'Logical_Switch', owner, 'link', { name: linkSwitchName(vpc) }),
    row(
      context,
      'Logical_Switch_Port',
      owner,
      'link/node',
      {
        name: linkPortName(vpc),
        type: 'localport',
        addresses: new Set([[macOfEnd('node'), ...end('node')].join(' ')]),
      },
      logicalSwitch,
    ),
    row(
      context,
      'Logical_Switch_Port',
      owner,
      'link',
      {
        name: linkSwitchPortName(vpc),
        type: 'router',
        addresses: new Set(['router']),
        options: map({ 'router-port': linkRouterPortName(vpc) }),
      },
      logicalSwitch,
    ),
    row(
      context,
      'Logical_Router_Port',
      owner,
      'link',
      {
        name: linkRouterPortName(vpc),
        mac: macOfEnd('router'),
        ...sizeCheckTowardsNodes(world, vpc),
        networks: new Set(
          families.map((family) => `${linkEnds[family].router}/${parseCidr(internalRanges.nodeLink[family])!.prefix}`),
        ),
      },
      router,
    ),
    ...networks.slice(families.length).map((network) => {
      const columns = { ip_prefix: network, nexthop: linkEnds[familyOfNetwork(network)].node, policy: 'dst-ip' };
      return row(context, 'Logical_Router_Static_Route', owner, `link/${network}`, columns, router);
    }),
    ...dnsQueryRows(context, world, vpc),
    ...(exposesServices(world, vpc) ? families : []).map((family) => {
      const nexthops = new Set([linkEnds[family].node]);
      const columns = {
        priority: routerPriority.nodeReplies,
        match: repliesToNode(family),
        action: 'reroute',
        nexthops,
      };
      return row(context, 'Logical_Router_Policy', owner, `link/replies/${family}`, columns, router);
    }),
    // Where there is a way out, the policies of egress would take these packets.
    ...(world.derive(hasWayOut, vpc)
      ? families.map((family) => {
          const own = networks.filter((network) => familyOfNetwork(network) === family);
          const match = `${ipOf(family)}.dst == {${own.join(', ')}}`;
          const columns = { priority: routerPriority.local, match, action: 'allow' };
          return row(context, 'Logical_Router_Policy', owner, `link/${family}`, columns, router);
        })
      : []),
  ];
}

const familyOfNetwork = (network: string): Family => (isIPv6Text(network) ? 'ipv6' : 'ipv4');

/** An address as a network of one. */
const hostNetwork = (text: string): string => formatCidr(networkOfOne(parseAddress(text)!));
