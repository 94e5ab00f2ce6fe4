/** What a node's agent needs to know to read DNS answers for policies with domain names. */

import { compare } from '../../model/precedence.ts';
import { byService, entriesOf } from '../../model/shards.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import type { Derivation, World } from '../../store/store.ts';
import { configOf } from '../../topology/join-network/join-network.ts';
import { domainNames } from '../../topology/names/learned-addresses.ts';
import { dnsService } from '../../topology/services/dns-service.ts';
import type { AgentInputs } from '../facts.ts';
import { vpcsAroundDns } from '../node-links/node-links.ts';

/** Domain names and DNS server as one node sees them. */
export interface NamesOnNode {
  /** The domain names in policies. Sorted. */
  readonly names: readonly string[];
  /** How long an address stays after the last answer that held it. */
  readonly retentionSeconds: number;
  /** ClusterIPs of the DNS server, the main family first. */
  readonly addresses: readonly string[];
  /** Its ports for DNS: those that it has for UDP. */
  readonly ports: readonly number[];
  /** Vpcs of this node's pods in which load balancers answer for the server, as long as the agent does not read its answers. Sorted. */
  readonly vpcs: readonly string[];
  /** The namespaces that have each floating address and each address of a load balancer; empty while there are no names. */
  readonly holders: ReadonlyMap<string, readonly string[]>;
}

/** The schema's default, for a NetworkConfig that was stored before it had the field. */
const retentionSeconds = 3600;

/** What a node's agent needs to know. */
export const namesOnNode: Derivation<AgentInputs, NamesOnNode> = {
  name: 'namesOnNode',
  compute(world, node) {
    const service = world.get('Service', dnsService(world));
    const ports = (service?.ports ?? []).filter(({ protocol }) => protocol === 'UDP').map(({ port }) => port);
    const names = world.derive(domainNames, '');
    return {
      names,
      holders: names.length > 0 ? world.derive(externalHolders, '') : new Map(),
      retentionSeconds: configOf(world)?.spec.dns?.retentionSeconds ?? retentionSeconds,
      addresses: service?.clusterIPs ?? [],
      ports: [...new Set(ports)].sort((a, b) => a - b),
      vpcs: [...world.derive(vpcsAroundDns, node)].sort(compare),
    };
  },
};

const loadBalancers = byService('loadBalancerAddresses', (world: World<AgentInputs>, key) => {
  const { meta, ingress } = world.get('Service', key)!;
  return ingress.length > 0 ? { namespace: meta.namespace, ingress } : undefined;
});

const externalHolders: Derivation<AgentInputs, NamesOnNode['holders']> = {
  name: 'externalHolders',
  compute(world) {
    const holders = new Map<string, string[]>();
    const add = (namespace: string, addresses: readonly (string | undefined)[]): void => {
      for (const address of addresses) if (address) getOrCreate(holders, address, () => []).push(namespace);
    };
    for (const { meta, spec, held } of world.all('IP').flatMap((key) => world.get('IP', key) ?? []))
      if (spec.floating) add(meta.namespace, [held.ipv4, held.ipv6]);
    for (const [, { namespace, ingress }] of entriesOf(world.derive(loadBalancers, ''))) add(namespace, ingress);
    return holders;
  },
};
