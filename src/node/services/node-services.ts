/**
 * What a node does for Services and for the ports of its pods' containers, where OVN cannot do it: connections to the node's own addresses or
 * to external ones, and connections of the node's processes to endpoints that OVN does not reach from there.
 *
 * Where OVN can, a node sends to the Service's own address and leaves the choice of an endpoint to OVN. Endpoints that come and go then
 * change nothing on the nodes.
 */

import { byAge, compare } from '../../model/precedence.ts';
import { byService, entriesOf } from '../../model/service-shards.ts';
import type { Derivation, World } from '../../store/store.ts';
import { isForwarded } from '../../topology/services/services.ts';
import { nodeAttachments } from '../attachments/node-attachments.ts';
import type { AgentInputs } from '../facts.ts';
import { hostPorts } from './host-ports.ts';
import { addressesOfNodes, type HealthCheck, serviceOnNode } from './service-on-node.ts';
import type { Forward, SourceGuard } from './ways.ts';

export type { HealthCheck } from './service-on-node.ts';
export type { Forward, SourceGuard, Target, Way } from './ways.ts';

/** What a node does. */
export interface NodeServices {
  /** The node's interfaces into the Vpcs, sorted: what comes from there comes from pods. */
  readonly interfaces: readonly string[];
  /** Addresses of this node, sorted. */
  readonly own: readonly string[];
  /**
   * Addresses of all nodes, sorted. Pods answer nodes directly, and not through the node that forwarded the connection. So connections from
   * outside are masqueraded if they come from these addresses, and the node's own if they come from any other address.
   */
  readonly nodes: readonly string[];
  /** No two for one address, protocol and port. Sorted by Service; those of pods come last. */
  readonly forwards: readonly Forward[];
  readonly guards: readonly SourceGuard[];
  /** No two on one port. */
  readonly healthChecks: readonly HealthCheck[];
}

/** The Services for which a node does anything. OVN alone serves most Services, and their changes end here. */
const servedByNode = byService('servedByNode', (world: World<AgentInputs>, key, node) => {
  const service = world.get('Service', key);
  if (!service || !isForwarded(service)) return undefined;
  const work = world.derive(serviceOnNode, node, key);
  const isServed = work.forwards.length > 0 || work.guards.length > 0 || work.healthCheck !== undefined;
  return isServed ? { meta: service.meta, work } : undefined;
});

/** What a node does; `undefined` while its attachments are not known. */
export const nodeServices: Derivation<AgentInputs, NodeServices | undefined> = {
  name: 'nodeServices',
  compute(world, node) {
    const attachments = world.derive(nodeAttachments, node);
    if (!attachments) return undefined;
    const services = entriesOf(world.derive(servedByNode, node))
      .map(([, service]) => service)
      .sort(byAge)
      .map(({ work }) => work);
    const pods = world.all('Pod').map((key) => world.derive(hostPorts, node, key));
    return {
      interfaces: attachments.map((each) => each.interface).sort(compare),
      own: [
        ...(world.get('Node', node)?.internalAddresses ?? []),
        ...attachments.flatMap(({ cidrs }) => cidrs.map((cidr) => cidr.split('/')[0]!)),
      ].sort(compare),
      nodes: world.derive(addressesOfNodes, ''),
      forwards: eachOnce([...services.flatMap(({ forwards }) => forwards), ...pods.flat()], keyOfForward),
      guards: eachOnce(
        services.flatMap(({ guards }) => guards),
        keyOfForward,
      ),
      healthChecks: eachOnce(
        services.flatMap(({ healthCheck }) => healthCheck ?? []),
        ({ port }) => String(port),
      ),
    };
  },
};

/** Identifies what a connection is sent to. Of two forwards with the same key the first one counts. */
export const keyOfForward = ({
  family,
  protocol,
  address,
  port,
}: Pick<Forward, 'family' | 'protocol' | 'address' | 'port'>) => `${family} ${protocol} ${address ?? ''} ${port}`;

/** The first item of each key. */
export function eachOnce<T>(all: readonly T[], key: (each: T) => string): readonly T[] {
  const first = new Map<string, T>();
  for (const each of all) if (!first.has(key(each))) first.set(key(each), each);
  return [...first.values()];
}
