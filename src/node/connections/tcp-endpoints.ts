/** The endpoints that new TCP connections to Services can get. */
import type { Inputs } from '../../model/facts.ts';
import { hostPort } from '../../net/text.ts';
import type { Derivation } from '../../store/store.ts';
import { serviceRoutes } from '../../topology/services/services.ts';

/** The endpoints as `address:port`, by Service. The set of a Service that has not changed is the same object as before. */
export const tcpEndpoints: Derivation<Inputs, ReadonlyMap<string, ReadonlySet<string>>> = {
  name: 'tcpEndpoints',
  compute: (world) => new Map(world.all('Service').map((key) => [key, world.derive(ofService, key)])),
};

const ofService: Derivation<Inputs, ReadonlySet<string>> = {
  name: 'tcpEndpointsOfService',
  compute: (world, key) =>
    new Set(
      world
        .derive(serviceRoutes, key)
        .flatMap(({ protocol, cluster, local }) => (protocol === 'TCP' ? [...cluster, ...local] : []))
        .map(({ address, port }) => hostPort(address, port)),
    ),
};
