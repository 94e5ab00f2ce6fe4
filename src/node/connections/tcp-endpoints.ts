/** The endpoints that new TCP connections to Services can get. */

import type { Inputs } from '../../model/facts.ts';
import { servesService } from '../../model/served-services.ts';
import { type ByService, byService } from '../../model/service-shards.ts';
import { hostPort } from '../../net/text.ts';
import type { Derivation, World } from '../../store/store.ts';
import { withRelayedRoutes } from '../services/relayed-routes.ts';

/** The endpoints as `address:port`, by Service. */
export type TcpEndpoints = ByService<ReadonlySet<string>>;

export const tcpEndpoints = byService('tcpEndpoints', (world: World<Inputs>, key) => world.derive(ofService, key));

const ofService: Derivation<Inputs, ReadonlySet<string>> = {
  name: 'tcpEndpointsOfService',
  compute(world, key) {
    const service = world.get('Service', key);
    if (!service || !servesService(world, service)) return new Set();
    return new Set(
      withRelayedRoutes(world, key)
        .flatMap(({ protocol, cluster, local }) => (protocol === 'TCP' ? [...cluster, ...local] : []))
        .map(({ address, port }) => hostPort(address, port)),
    );
  },
};
