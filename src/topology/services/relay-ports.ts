/**
 * Relay ports make the endpoints of exposed and shared Services addressable outside of their Vpc. An endpoint's own address may exist in several
 * Vpcs. So a load balancer sends to a port at the address of the Vpc's link, and the link's network namespace applies DNAT to the endpoint.
 * The controller and the agents compute the same ports from the same objects.
 */

import { createHash } from 'node:crypto';
import type { Inputs } from '../../model/facts.ts';
import type { Protocol } from '../../model/kubernetes/kubernetes.ts';
import type { Family } from '../../net/address.ts';
import { cableOf } from '../../net/link-addresses.ts';
import type { Derivation } from '../../store/store.ts';
import { numbersOf } from '../claims/numbers.ts';
import { listedBy } from './offers-in-status.ts';
import { type Backend, endpointsOfService, type ServiceRoute } from './services.ts';

/** The relay ports of each list. The kubelet's probes use the ports above these. */
export const relayPortRanges = {
  exposedServices: { first: 1024, last: 9999 },
  sharedServices: { first: 10_000, last: 19_999 },
} as const;

export type RelayedList = keyof typeof relayPortRanges;

/** One port of an endpoint, and the port of the link that leads there. */
export interface Relay extends Pick<Backend, 'address' | 'port' | 'pod'> {
  /** `namespace/name`. */
  readonly service: string;
  readonly family: Family;
  readonly protocol: Protocol;
  readonly relayPort: number;
}

const relayKey = (service: string, protocol: Protocol, { address, port }: Backend): string =>
  `${service} ${protocol} ${address} ${port}`;

/** The relays of one list of a Vpc. Endpoints that are not ready have one too, so that it exists before a load balancer chooses it. */
export const relaysOf: Derivation<Inputs, ReadonlyMap<string, Relay>, [vpc: string, field: RelayedList]> = {
  name: 'relaysOf',
  compute(world, vpc, field) {
    const wanted = new Map<string, Omit<Relay, 'relayPort'>>();
    for (const service of listedBy(world, vpc, field))
      for (const { address, family, ports, pod } of world.derive(endpointsOfService, service))
        for (const { protocol, port } of ports)
          wanted.set(relayKey(service, protocol, { address, port }), {
            service,
            family,
            protocol,
            address,
            port,
            ...(pod && { pod }),
          });
    const { first, last } = relayPortRanges[field];
    const numbers = numbersOf(
      last - first + 1,
      (key) => createHash('sha256').update(key).digest().readUInt32BE(0),
      [...wanted.keys()].sort().map((name) => ({ meta: { name } })),
    );
    return new Map([...numbers].map(([key, number]) => [key, { ...wanted.get(key)!, relayPort: first + number }]));
  },
};

/** A port of a Service, with the relay ports at a link's address in place of its endpoints. */
export function throughRelays(
  relays: ReadonlyMap<string, Relay>,
  service: string,
  route: ServiceRoute,
  link: number,
): ServiceRoute {
  const address = cableOf(link).link[route.family];
  const relayed = (backends: readonly Backend[]): readonly Backend[] =>
    backends.flatMap((backend) => {
      const relay = relays.get(relayKey(service, route.protocol, backend));
      return relay ? [{ ...backend, address, port: relay.relayPort }] : [];
    });
  return { ...route, cluster: relayed(route.cluster), local: relayed(route.local) };
}
