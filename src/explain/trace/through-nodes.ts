/** What nodes do with the packets that enter or leave a private Vpc through them. ovn-trace does not see the nodes' packet filters. */

import type { Inputs } from '../../model/facts.ts';
import type { Family } from '../../net/address.ts';
import { internalRanges } from '../../net/internal-ranges.ts';
import type { Way } from '../../node/services/ways.ts';
import { appliesSnat } from '../../node/services/ways.ts';
import type { World } from '../../store/store.ts';
import { serviceLinkPorts } from '../../topology/addressing/service-links.ts';
import { closedUdpPorts, whyClosed } from '../../topology/egress/open-destinations.ts';
import { listingVpcOf } from '../../topology/services/offered-services.ts';
import { relaysOf } from '../../topology/services/relay-ports.ts';
import { type Backend, nearest, serviceRoutes } from '../../topology/services/services.ts';
import { clientsOfService, sharedInDefaultVpc, sharedRelays } from '../../topology/services/shared-services.ts';
import { type End, endAt } from './ends.ts';
import type { Names } from './names.ts';
import { type Packet, relayedPacket } from './packet.ts';
import type { Ending, Story } from './story.ts';

/** The ending of a packet that the node drops behind a node link or a Gateway's link; `undefined` if the node forwards it. */
export function closedByNode({
  world,
  packet: { vpc, to, protocol, port = 0 },
  trace: { ending },
}: Story): Ending | undefined {
  if (ending.kind !== 'output' || ending.type !== 'localport' || to.kind === 'Service') return undefined;
  const isTunnel = protocol === 'UDP' && closedUdpPorts.includes(port);
  const why = isTunnel
    ? `UDP port ${port} is a tunnel port, so it is always closed.`
    : whyClosed(world, vpc, to.address);
  return why === undefined
    ? undefined
    : { verdict: 'Dropped', text: `Dropped by the node: ${why}`, by: [['Vpc', vpc]] };
}

/** The endpoints among which OVN chooses for a ClusterIP on a node. */
function endpointsFor(
  world: World<Inputs>,
  key: string,
  node: string,
  family: Family,
  protocol: string,
  port: number | undefined,
): readonly Backend[] {
  const route = world
    .derive(serviceRoutes, key)
    .find((each) => each.family === family && each.protocol === protocol && each.port === port);
  if (!route) return [];
  return world.get('Service', key)?.internalLocal
    ? route.local.filter((each) => each.node === node)
    : nearest(world, node, route.cluster);
}

/** The backends of a load balancer, each as `address:port`, with the server pods of a shared Service in place of their relay ports. */
export function namedBackends({ world, packet, names }: Story, backends: readonly string[]): readonly string[] {
  const key = packet.to.kind === 'Service' ? packet.to.key : undefined;
  if (key === undefined || sharedInDefaultVpc(world, key)?.vpc !== packet.vpc) return backends;
  const vpc = listingVpcOf(world, key, 'sharedServices')!;
  const relays = world.derive(sharedRelays, vpc).get(key) ?? [];
  return backends.map((backend) => {
    const relay = relays.find(({ relayPort }) => backend.endsWith(`:${relayPort}`));
    return relay ? `${names.end(endAt(world, vpc, relay.address))} port ${relay.port}` : backend;
  });
}

/** The packet that a node sends to the first endpoint of an exposed Service. */
export function exposedPacket(
  world: World<Inputs>,
  vpc: string,
  node: string,
  client: End,
  way: Exclude<Way, string>,
): Packet | Ending {
  const relay = world.derive(relaysOf, vpc, 'exposedServices').find(({ relayPort }) => relayPort === way.to[0]?.port);
  const own = world.derive(serviceLinkPorts, vpc).get(node);
  if (!relay || !own)
    return { verdict: 'Dropped', text: `Dropped: node ${node} has no link into the Vpc yet.`, by: [] };
  const hasSnat = client.kind === 'Node' || appliesSnat(way, client.address);
  const title = `a client with SNAT to ${internalRanges.serviceLink[relay.family]}`;
  const from: End = hasSnat ? { kind: 'Outside', address: own[relay.family], title } : client;
  const { service, family, protocol } = relay;
  const isToClusterIP = world.get('Service', service)?.clusterIPs.includes(relay.address);
  const [endpoint] = isToClusterIP ? endpointsFor(world, service, node, family, protocol, relay.port) : [];
  const { address, port } = endpoint ?? relay;
  return relayedPacket(world, vpc, node, hasSnat ? 'service' : 'node', {
    from,
    to: endAt(world, vpc, address),
    protocol,
    port,
  });
}

/** How the packet of a pod to a shared Service continues after the default Vpc; `undefined` for any other packet. */
export function sharedPacket(
  world: World<Inputs>,
  { vpc: own, from, to, protocol, port }: Packet,
  names: Names,
): Packet | Ending | undefined {
  const key = to.kind === 'Service' ? to.key : undefined;
  if (key === undefined || sharedInDefaultVpc(world, key)?.vpc !== own) return undefined;
  const vpc = listingVpcOf(world, key, 'sharedServices')!;
  const client = world.derive(clientsOfService, vpc, key).find(({ address }) => address === from.address);
  if (!client) {
    const text = `Dropped by the node: ${names.end(to)} is in a private Vpc, which does not share it with the namespace of ${names.end(from)}. The network admin chooses the namespaces in sharedServices or sharedServiceSelectors.`;
    return { verdict: 'Dropped', text, by: [['Vpc', vpc]] };
  }
  const [endpoint] = endpointsFor(world, key, client.node, client.family, protocol, port);
  if (!endpoint) return undefined;
  return relayedPacket(world, vpc, client.node, 'service', {
    from: { kind: 'Outside', address: client.alias, title: `${names.end(from)} (as ${client.alias})` },
    to: endAt(world, vpc, endpoint.address),
    protocol,
    port: endpoint.port,
  });
}
