/** What the node does for Services beside its nftables table. */

import { roleHas, roleIn } from '../../../src/model/role.ts';
import { isInRanges } from '../../../src/net/cidr.ts';
import { internalClients } from '../../../src/node/connections/internal-clients.ts';
import { healthCheckRelief } from '../../../src/node/health/relief.ts';
import { datapathOf } from '../../../src/node/host/datapath.ts';
import { tablesProblem } from '../../../src/node/kernel-features.ts';
import { servicesTable } from '../../../src/node/services/kernel.ts';
import { nodeServices } from '../../../src/node/services/node-services.ts';
import { udpEndpoints } from '../../../src/node/services/udp-endpoints.ts';
import { flushConnections } from '../host/control-socket.ts';
import { isEligible } from '../services/proxy-health.ts';
import { RemovedEndpoints } from '../services/removed-endpoints.ts';
import { ServiceProxy } from '../services/service-proxy.ts';
import type { Core, Task } from '../task.ts';

/** The task. */
export function services({ options, node, store, followed, kernel, log }: Core): Task {
  const removed = new RemovedEndpoints((match) => flushConnections(datapathOf(store.world), match), log);
  followed.add(
    'UDP endpoints',
    (world) => world.derive(udpEndpoints, ''),
    (all) => removed.want(all),
  );
  // The health port and the node's own flows belong to the other Service proxy.
  if (!roleHas(roleIn(options), 'serviceProxy')) return { stop: () => removed.stop() };
  const isRelieved = (policy: 'Cluster' | 'Local'): boolean =>
    store.world.derive(healthCheckRelief, node, policy).state === 'found';
  const proxy = new ServiceProxy({
    healthy: () => store.world.get('Kernel', 'services') !== undefined && tablesProblem(store.world) === undefined,
    eligible: () => isEligible(store.raw('Node', node)) && !isRelieved('Cluster'),
    reachesOwnPods: () => !isRelieved('Local'),
    isExternal: (client) => !isInRanges(store.world.derive(internalClients, node), client),
    log,
  });
  followed.add(
    'Services',
    (world) => world.derive(nodeServices, node),
    (all) => proxy.want(all),
  );
  kernel.onChanged((object) => object?.kind === 'Table' && object.name === servicesTable && proxy.tableWritten());
  return { start: () => proxy.start(), stop: () => Promise.all([proxy.stop(), removed.stop()]) };
}
