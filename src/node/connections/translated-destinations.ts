/** The destinations that OVN translates for the pods of each Vpc. It can't add DNAT to a tracked connection, so a flow that began earlier must end. */

import type { Connection } from '../../kernel/connections.ts';
import { type Inputs, keyOf } from '../../model/facts.ts';
import { type ByService, byService } from '../../model/service-shards.ts';
import { formatAddress } from '../../net/address.ts';
import type { Derivation, World } from '../../store/store.ts';
import { hasNodePorts } from '../../topology/addressing/join-network.ts';
import { reachedByVpc } from '../../topology/claims/peered-ranges.ts';
import { hasNodeDoors } from '../../topology/services/node-doors.ts';
import { servingVpcs } from '../../topology/services/service-vpcs.ts';
import { addressesOfService, isForwarded, serviceRoutes } from '../../topology/services/services.ts';
import { floatingInto } from '../egress/floating-addresses.ts';
import { addressKey } from './gateway-snat.ts';

/** Stands for the addresses of all nodes. */
const anyNode = 'node';

const portKey = (vpc: string, address: string, protocol: string, port: number): string =>
  `${addressKey(vpc, address)} ${protocol.toLowerCase()} ${port}`;

/**
 * With a traffic policy Local, OVN translates a destination only for the nodes that have an endpoint. Each of these nodes adds a key of its own,
 * so that a node's first endpoint counts as a new destination.
 */
const onNode = (key: string, node: string): string => `${key}@${node}`;

/** The destination of a key, for {@link lacksTranslation}. */
export const destinationOf = (key: string): string => key.split('@', 1)[0]!;

/** Keys for {@link destinationOf}: the ports of Services, and in one more shard the floating addresses by Vpc. */
export type TranslatedDestinations = ByService<ReadonlySet<string>>;

export const translatedDestinations: Derivation<Inputs, TranslatedDestinations> = {
  name: 'translatedDestinations',
  compute: (world) => [...world.derive(ofServices, ''), world.derive(ofVpcs, '')],
};

const ofVpcs: Derivation<Inputs, ReadonlyMap<string, ReadonlySet<string>>> = {
  name: 'translatedDestinationsOfVpcs',
  compute(world) {
    const keysOf = (vpc: string): readonly string[] =>
      world.derive(floatingInto, vpc).map(({ address }) => addressKey(vpc, formatAddress(address)));
    return new Map(world.all('Vpc').map((vpc) => [vpc, new Set(keysOf(vpc))]));
  },
};

const ofServices = byService('translatedDestinationsOfServices', (world: World<Inputs>, key) => {
  const keys = world.derive(ofService, key);
  return keys.length > 0 ? new Set(keys) : undefined;
});

/** The Vpcs of this cluster that are peered with a Vpc. */
const localPeers: Derivation<Inputs, readonly string[], [vpc: string]> = {
  name: 'localPeersInStatus',
  compute: (world, home) =>
    (world.derive(reachedByVpc, '').get(home) ?? []).map(({ vpc }) => vpc).filter((vpc) => world.get('Vpc', vpc)),
};

const ofService: Derivation<Inputs, readonly string[]> = {
  name: 'translatedDestinationsOfService',
  compute(world, key) {
    const service = world.get('Service', key);
    if (!service || !isForwarded(service)) return [];
    const { clusterIPs, externalIPs } = addressesOfService(world, service);
    const homes = world.derive(servingVpcs, service.meta.namespace);
    const peers = homes.flatMap((home) => world.derive(localPeers, home));
    return [...new Set([...homes, ...peers])].flatMap((vpc) => {
      // An attached Vpc drops packets for an unserved ClusterIP before it tracks them, and its nodes serve every NodePort.
      const isPrivate = !world.derive(hasNodePorts, vpc);
      const keysOf = (key: string, isLocal: boolean): readonly string[] =>
        isLocal && isPrivate ? [key, ...nodesWithEndpoints(world, service).map((node) => onNode(key, node))] : [key];
      return service.ports.flatMap(({ protocol, port, nodePort }) => [
        ...(isPrivate ? clusterIPs : []).flatMap((address) =>
          keysOf(portKey(vpc, address, protocol, port), service.internalLocal),
        ),
        ...[...externalIPs, ...service.ingress].map((address) => portKey(vpc, address, protocol, port)),
        // A node resets a TCP connection to a closed port, which ends its entry.
        ...(nodePort && protocol === 'UDP' && world.derive(hasNodeDoors, vpc)
          ? keysOf(portKey(vpc, anyNode, protocol, nodePort), service.externalLocal)
          : []),
      ]);
    });
  },
};

function nodesWithEndpoints(world: World<Inputs>, { meta }: Inputs['Service']): readonly string[] {
  const endpoints = world.derive(serviceRoutes, keyOf(meta)).flatMap(({ local }) => local);
  return [...new Set(endpoints.flatMap(({ node }) => node ?? []))];
}

/** Whether a pod's flow goes to one of these destinations without DNAT. An established TCP connection stays with the host that had a Service's address. */
export function lacksTranslation(
  connection: Connection,
  vpc: string,
  destinations: ReadonlySet<string>,
  nodeAddresses: ReadonlySet<string>,
): boolean {
  const { protocol, original, reply, isConnecting } = connection;
  if (reply.source !== original.destination) return false;
  if (destinations.has(addressKey(vpc, original.destination))) return true;
  const isServicePort = (address: string, port: number): boolean =>
    destinations.has(portKey(vpc, nodeAddresses.has(address) ? anyNode : address, protocol, port)) ||
    destinations.has(portKey(vpc, address, protocol, port));
  if (protocol === 'tcp') return isConnecting && isServicePort(original.destination, original.port);
  // A reply that arrives just after the deletion creates the entry again, in the opposite direction.
  return isServicePort(original.destination, original.port) || isServicePort(original.source, original.sourcePort);
}
