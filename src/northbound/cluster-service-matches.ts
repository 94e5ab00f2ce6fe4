/**
 * Rules for egress and Services of other Vpcs. Pods reach those through the node link, so their packets never show an endpoint to the ACLs, only the
 * Service's address. A rule about the endpoints therefore also matches that address.
 */

import { podSetKey } from '../model/policies/pod-sets.ts';
import { type Address, parseAddress } from '../net/address.ts';
import { type Cidr, contains, networkOfOne } from '../net/cidr.ts';
import { isOn, setsOfPod } from '../topology/policies/pod-set-members.ts';
import { clusterServices, namesClusterIPs } from '../topology/services/cluster-services.ts';
import { ipOfBackend } from '../topology/services/service-vpcs.ts';
import { type Backend, type ServiceRoute, serviceRoutes } from '../topology/services/services.ts';
import type { MatchPeer, PolicyView, Traffic, TrafficMatch, TrafficPort } from './policy-view.ts';
import { ipOf } from './rows.ts';

/**
 * The matches for ports of Services. A rule that allows must be about all endpoints, one that denies about any of them.
 *
 * @param own the match for the subject's ports
 */
export function clusterServiceMatches(
  view: PolicyView,
  { peers, ports }: Traffic,
  own: string,
): readonly TrafficMatch[] {
  const { world, vpc } = view;
  // Such a rule matches every packet anyway.
  if (peers.length === 0 && ports.length === 0) return [];
  return world.derive(clusterServices, vpc).flatMap(({ key, addresses }) =>
    world.derive(serviceRoutes, key).flatMap((route) => {
      const { family, protocol, port, cluster } = route;
      if (cluster.length === 0 || !concernsRoute(view, { peers, ports }, route)) return [];
      return addresses
        .filter((text) => parseAddress(text)?.family === family)
        .map((address) => ({
          name: `service/${key}/${family}/${protocol}/${port}`,
          match: `${own} && ${ipOf(family)}.dst == ${address} && ${protocol.toLowerCase()}.dst == ${port}`,
        }));
    }),
  );
}

function concernsRoute(view: PolicyView, traffic: Pick<Traffic, 'peers' | 'ports'>, route: ServiceRoute): boolean {
  const test = (backend: Backend): boolean => concerns(view, traffic, route.protocol, backend);
  return view.denies ? route.cluster.some(test) : route.cluster.every(test);
}

/**
 * The ClusterIPs that the ordinary match of a rule must leave out, so that only {@link clusterServiceMatches} decides about them. The rule covers
 * their address and one of their ports, but is not about the endpoints behind that port.
 */
export function skippedClusterIPs(view: PolicyView, traffic: Traffic): readonly Cidr[] {
  const { world, vpc } = view;
  const { direction, peers, ports } = traffic;
  if (direction !== 'egress' || peers.length + ports.length === 0) return [];
  const isMistaken = (route: ServiceRoute): boolean =>
    (ports.length === 0 || ports.some((port) => port.protocol === route.protocol && isPort(view, port, route))) &&
    !concernsRoute(view, traffic, route);
  return world.derive(clusterServices, vpc).flatMap(({ key, addresses }) =>
    addresses
      .flatMap((text) => parseAddress(text) ?? [])
      .filter((address) => coversByChance(view, peers, address))
      .filter(({ family }) =>
        world.derive(serviceRoutes, key).some((route) => route.family === family && isMistaken(route)),
      )
      .map(networkOfOne),
  );
}

/** Whether peers include a ClusterIP without naming it. A rule with the action Deny means every address in its ranges. */
function coversByChance({ world }: PolicyView, peers: readonly MatchPeer[], address: Address): boolean {
  const has = (network: Cidr): boolean => contains(network, address);
  const blocks = peers.flatMap((peer) => ('networks' in peer && peer.networks.some(has) ? peer : []));
  const isMeant = blocks.some(({ networks, except = [], denies }) => {
    // Exceptions cut a wide block into pieces, some of which can be small.
    const written = except.length > 0 ? networks : networks.filter(has);
    return denies || written.every((network) => namesClusterIPs(world, network));
  });
  return peers.length === 0 || (blocks.length > 0 && !isMeant);
}

/** Whether a rule for egress is about an endpoint. */
export const concerns = (
  view: PolicyView,
  { peers, ports }: Pick<Traffic, 'peers' | 'ports'>,
  protocol: TrafficPort['protocol'],
  backend: Backend,
): boolean =>
  (peers.length === 0 || peers.some((peer) => isPeer(view, peer, backend))) &&
  (ports.length === 0 || ports.some((port) => port.protocol === protocol && isPort(view, port, backend)));

function isPeer({ world }: PolicyView, peer: MatchPeer, { address, pod }: Backend): boolean {
  if ('networks' in peer) {
    const parsed = parseAddress(address);
    return parsed !== undefined && peer.networks.some((network) => contains(network, parsed));
  }
  const key = podSetKey(peer.set);
  if (!pod) return false;
  const networkInterface = world.get('IP', ipOfBackend(world, { address, pod }) ?? '')?.spec.interface;
  return world
    .derive(setsOfPod, `${pod.namespace}/${pod.name}`)
    .some((each) => each.set === key && isOn(each, networkInterface));
}

function isPort(
  { world }: PolicyView,
  { port, endPort }: TrafficPort,
  backend: Pick<Backend, 'port' | 'pod'>,
): boolean {
  if (port === undefined) return true;
  if (typeof port === 'number') return port <= backend.port && backend.port <= (endPort ?? port);
  const { pod } = backend;
  const named = pod && world.get('Pod', `${pod.namespace}/${pod.name}`)?.ports;
  return named?.some((each) => each.name === port && each.port === backend.port) ?? false;
}
