/** The kernel's side of node links and service links: a namespace for each, with its two veth pairs, its addresses, its routes and its table. */

import {
  forwarding,
  inside,
  type KernelObject,
  link,
  type Route,
  route,
  sysctl,
  type Table,
} from '../../kernel/objects.ts';
import { serviceLinkName } from '../../model/port-names.ts';
import { type Family, parseAddress } from '../../net/address.ts';
import { linkEnds } from '../../net/internal-ranges.ts';
import { macOf } from '../../net/mac.ts';
import type { World } from '../../store/store.ts';
import { serviceLinkCidrs, serviceLinkRouter } from '../../topology/addressing/service-links.ts';
import { type AgentInputs, local } from '../facts.ts';
import { insideDevices, linksTableOf, serviceTableOf, vpcTableOf } from './link-tables.ts';
import {
  type CableEnd,
  type LinkedPort,
  type NodeLink,
  nodeLinks,
  type ServiceLink,
  serviceLinks,
  type Wiring,
} from './node-links.ts';

/** The objects of all links, by the name of their namespace. */
export function nodeLinksKernel(world: World<AgentInputs>, node: string): ReadonlyMap<string, readonly KernelObject[]> {
  const links = world.derive(nodeLinks, node);
  const services = world.derive(serviceLinks, node);
  const isUserspace = links.length + services.length > 0 && world.get('Host', local)?.datapath === 'Userspace';
  const shared = linksTableOf(services.flatMap(({ offered }) => offered));
  return new Map([
    ...links.map((each) => [each.vpc, nodeLinkObjects(each, isUserspace, shared)] as const),
    ...services.map((each) => [serviceLinkName(each.vpc), serviceLinkObjects(each, isUserspace, shared)] as const),
  ]);
}

const familyOf = (text: string): Family => (text.includes(':') ? 'ipv6' : 'ipv4');
const cidrsOf = ({ ipv4, ipv6 }: CableEnd): readonly string[] => [`${ipv4}/30`, `${ipv6}/126`];

/** A route to each address of these ports. */
const hostRoutes = (ports: readonly Pick<LinkedPort, 'address'>[], via: CableEnd, device: string): readonly Route[] =>
  [...new Set(ports.map(({ address }) => address))].map((address) => {
    const family = familyOf(address);
    return route({ to: `${address}/${family === 'ipv6' ? 128 : 32}`, via: via[family], device });
  });

/**
 * The objects of one node link.
 * @param shared the node's table for all links
 */
export function nodeLinkObjects(
  nodeLink: NodeLink,
  isUserspace: boolean,
  shared: Table = linksTableOf([]),
): readonly KernelObject[] {
  const { vpc, cable, networks, ports } = nodeLink;
  const inVpc = { ipv4: linkEnds.ipv4.node, ipv6: linkEnds.ipv6.node };
  return wiredObjects(nodeLink, isUserspace, shared, {
    name: vpc,
    table: vpcTableOf(nodeLink),
    mac: macOf(parseAddress(inVpc.ipv4)!),
    addresses: cidrsOf(inVpc),
    // There is no default route: what the Vpc may not use can't leave.
    routes: [
      ...networks.map((to) => route({ to, via: linkEnds[familyOf(to)].router, device: insideDevices.vpc })),
      ...hostRoutes(ports, cable.node, insideDevices.node),
    ],
  });
}

/** The objects of one service link. The node routes the offered ClusterIPs into it, and OVN chooses the endpoint. */
function serviceLinkObjects(serviceLink: ServiceLink, isUserspace: boolean, shared: Table): readonly KernelObject[] {
  const { vpc, devices, cable, end, offered, probes } = serviceLink;
  return [
    ...wiredObjects(serviceLink, isUserspace, shared, {
      name: serviceLinkName(vpc),
      table: serviceTableOf(serviceLink),
      mac: end.mac,
      addresses: serviceLinkCidrs(end),
      routes: hostRoutes([...offered, ...probes], serviceLinkRouter, insideDevices.vpc),
    }),
    ...hostRoutes(offered, cable.link, devices.cable),
  ];
}

/** What differs in the namespace of a link. MAC and addresses are those towards the Vpc. */
interface Namespace {
  readonly name: string;
  readonly table: Table;
  readonly mac: string;
  readonly addresses: readonly string[];
  readonly routes: readonly Route[];
}

function wiredObjects(
  { devices, cable, mtu }: Wiring,
  isUserspace: boolean,
  shared: Table,
  { name: netns, table, mac, addresses, routes }: Namespace,
): readonly KernelObject[] {
  const { vpc, node } = insideDevices;
  return [
    { kind: 'Netns', name: netns },
    { kind: 'Veth', in: netns, name: vpc, peer: devices.port },
    { kind: 'Veth', in: netns, name: node, peer: devices.cable },
    ...inside(netns, [
      table,
      ...forwarding,
      ...['all', vpc, node].map((device) => sysctl(`net/ipv4/conf/${device}/rp_filter`, 0)),
      ...[vpc, node].flatMap((device) =>
        ['accept_dad', 'accept_ra', 'disable_ipv6'].map((name) => sysctl(`net/ipv6/conf/${device}/${name}`, 0)),
      ),
      ...(isUserspace ? [{ kind: 'Checksums', device: vpc } as const] : []),
      link({ name: 'lo' }),
      link({ name: vpc, mac, mtu, addresses }),
      link({ name: node, mtu, addresses: cidrsOf(cable.link) }),
      ...routes,
    ]),
    shared,
    ...forwarding,
    // 1: no link-local address.
    sysctl(`net/ipv6/conf/${devices.port}/addr_gen_mode`, 1),
    // Without one, the kernel solicits no neighbour for a packet that it forwards (ndisc_send_ns), such as the answer of a Service.
    ...['accept_dad', 'addr_gen_mode'].map((name) => sysctl(`net/ipv6/conf/${devices.cable}/${name}`, 0)),
    // The node may have IPv6 switched off for new interfaces.
    sysctl(`net/ipv6/conf/${devices.cable}/disable_ipv6`, 0),
    link({ name: devices.port, mtu, addresses: [] }),
    link({ name: devices.cable, mtu, addresses: cidrsOf(cable.node) }),
  ];
}
