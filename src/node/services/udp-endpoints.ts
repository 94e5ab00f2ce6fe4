/** Which endpoints OVN may choose for the UDP ports of Services. A flow to any other endpoint is stale. */

import type { Inputs } from '../../model/facts.ts';
import { servesService } from '../../model/served-services.ts';
import { byService, entriesOf } from '../../model/service-shards.ts';
import { familyOf } from '../../net/address.ts';
import type { Derivation, World } from '../../store/store.ts';
import { wantsStrict } from '../../topology/addressing/enforcement.ts';
import { exposingVpc } from '../../topology/services/offers-in-status.ts';
import { addressesOfService, isForwarded, serviceRoutes } from '../../topology/services/services.ts';
import { sharedRoutes } from './relayed-routes.ts';
import { type Target, targets } from './ways.ts';

/** An address and port of a Service, and one of its endpoints. */
export interface UdpEndpoint {
  /** A node port has no address: it is at those of all nodes. */
  readonly service: { readonly address?: string; readonly port: number };
  readonly endpoint: Target;
  /** Present if a traffic policy `Local` lets only some clients use the endpoint. */
  readonly isLocal?: true;
}

/** Those of all Services. The list of a Service that has not changed is the same object as before. */
export const udpEndpoints: Derivation<Inputs, ReadonlyMap<string, readonly UdpEndpoint[]>> = {
  name: 'udpEndpoints',
  compute: (world) => new Map(entriesOf(world.derive(ofUdpServices, ''))),
};

const ofUdpServices = byService('endpointsOfUdpServices', (world: World<Inputs>, key) => {
  const endpoints = world.derive(ofService, key);
  return endpoints.length > 0 ? endpoints : undefined;
});

const ofService: Derivation<Inputs, readonly UdpEndpoint[]> = {
  name: 'udpEndpointsOfService',
  compute(world, key) {
    const service = world.get('Service', key);
    // Before the endpoints are read, so that those of other Services cost nothing here.
    if (
      !service ||
      !isForwarded(service) ||
      !servesService(world, service) ||
      !service.ports.some(({ protocol }) => protocol === 'UDP')
    )
      return [];
    const { clusterIPs, externalIPs } = addressesOfService(world, service);
    const outer = [...new Set([...externalIPs, ...service.ingress])];
    const routes = world.derive(serviceRoutes, key);
    return [...routes, ...sharedRoutes(world, key, routes)]
      .filter(({ protocol }) => protocol === 'UDP')
      .flatMap(({ family, port, nodePort, cluster, local }) => {
        const behind = (door: UdpEndpoint['service'], isLocal: boolean): readonly UdpEndpoint[] =>
          targets(isLocal ? local : cluster).map((endpoint) => ({
            service: door,
            endpoint,
            ...(isLocal && { isLocal }),
          }));
        return [
          ...[...clusterIPs, ...outer]
            .filter((address) => familyOf(address) === family)
            .flatMap((address) => behind({ address, port }, service.internalLocal && clusterIPs.includes(address))),
          ...(nodePort && (world.derive(wantsStrict, '') || world.derive(exposingVpc, key))
            ? behind({ port: nodePort }, service.externalLocal)
            : []),
        ];
      });
  },
};
