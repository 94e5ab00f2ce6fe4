/** The columns of a load balancer that session affinity decides. */
import type { Inputs } from '../../model/facts.ts';
import type { Protocol, ServiceFacts } from '../../model/kubernetes/kubernetes.ts';
import type { Family } from '../../net/address.ts';
import { balancerOptions } from '../../northbound/balancers.ts';
import type { Columns } from '../../northbound/rows.ts';
import type { World } from '../../store/store.ts';
import { type BalancerLocation, isPlacedByHash, rememberedSeconds } from '../../topology/services/affinity.ts';

type Field = 'eth_src' | 'ip_src' | 'ipv6_src' | 'tp_src';

/** The fields whose hash chooses an endpoint: the same for all connections of a client, or any for each connection. */
export interface Hashes {
  readonly place: BalancerLocation;
  readonly client: readonly Field[];
  readonly connection: readonly Field[];
}

/** On its own switch a client is known by its MAC. `ip_src` would send all IPv6 clients to one endpoint, and OVN 23.03 has no `ipv6_src`. */
export const onSwitch: Hashes = { place: 'switch', client: ['eth_src'], connection: [] };

/**
 * Without fields, the datapath's cached flows name an OpenFlow group that an unpatched ovn-controller deletes when the endpoints change.
 * With them, no connection is lost then, but ovs-vswitchd handles the first packet of each. See docs/decisions/ovn-faults.md.
 */
export const byConnection: Hashes = { ...onSwitch, connection: ['eth_src', 'tp_src'] };

/** `selection_fields` and `options`. */
export function choiceColumns(
  world: World<Inputs>,
  service: ServiceFacts,
  protocol: Protocol,
  hashes: Hashes,
): Columns<'Load_Balancer'> {
  const seconds = rememberedSeconds(world, service, protocol, hashes.place);
  const isByClient = seconds === undefined ? service.affinitySeconds !== undefined : isPlacedByHash(seconds);
  const options = new Map(balancerOptions(protocol));
  if (seconds !== undefined) options.set('affinity_timeout', String(seconds));
  return { selection_fields: new Set(isByClient ? hashes.client : hashes.connection), options };
}

/** The same for a load balancer with template variables. It can't remember: OVN expands no variable in the quoted address of `commit_lb_aff`. */
export const templateColumns = (
  service: ServiceFacts,
  protocol: Protocol,
  family: Family,
  hashes: Hashes = onSwitch,
): Columns<'Load_Balancer'> => ({
  selection_fields: new Set(service.affinitySeconds === undefined ? hashes.connection : hashes.client),
  options: new Map([['template', 'true'], ['address-family', family], ...balancerOptions(protocol)]),
});
