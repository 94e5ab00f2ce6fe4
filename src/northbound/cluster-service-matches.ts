/**
 * Rules for egress and Services of other Vpcs. Pods reach those through the node link, so their packets never show an endpoint to the ACLs, only the
 * Service's address. A rule about the endpoints therefore also matches that address.
 */

import { podSetKey } from '../model/policies/pod-sets.ts';
import { parseAddress } from '../net/address.ts';
import { contains } from '../net/cidr.ts';
import { isOn, setsOfPod } from '../topology/policies/pod-set-members.ts';
import { clusterServices } from '../topology/services/cluster-services.ts';
import { ipOfBackend } from '../topology/services/service-vpcs.ts';
import { type Backend, serviceRoutes } from '../topology/services/services.ts';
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
  const { world, vpc, denies = false } = view;
  // Such a rule matches every packet anyway.
  if (peers.length === 0 && ports.length === 0) return [];
  return world.derive(clusterServices, vpc).flatMap(({ key, addresses }) =>
    world.derive(serviceRoutes, key).flatMap(({ family, protocol, port, cluster }) => {
      const test = (backend: Backend) => concerns(view, { peers, ports }, protocol, backend);
      if (cluster.length === 0 || !(denies ? cluster.some(test) : cluster.every(test))) return [];
      return addresses
        .filter((text) => parseAddress(text)?.family === family)
        .map((address) => ({
          name: `service/${key}/${family}/${protocol}/${port}`,
          match: `${own} && ${ipOf(family)}.dst == ${address} && ${protocol.toLowerCase()}.dst == ${port}`,
        }));
    }),
  );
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

function isPort({ world }: PolicyView, { port, endPort }: TrafficPort, backend: Backend): boolean {
  if (port === undefined) return true;
  if (typeof port === 'number') return port <= backend.port && backend.port <= (endPort ?? port);
  const { pod } = backend;
  const named = pod && world.get('Pod', `${pod.namespace}/${pod.name}`)?.ports;
  return named?.some((each) => each.name === port && each.port === backend.port) ?? false;
}
