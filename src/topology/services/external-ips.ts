/**
 * `Service.spec.externalIPs` act on every node, and whoever may edit a Service can set them. So addresses that the cluster itself needs are
 * ignored: a Service on one of them could cut all nodes off from the API server. So are the addresses of other tenants.
 */
import { defaultName } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { subnetsOfVpc } from '../../model/indexes.ts';
import type { ServiceFacts } from '../../model/kubernetes/kubernetes.ts';
import { formatAddress, parseAddress } from '../../net/address.ts';
import { isInRanges, parseCidr } from '../../net/cidr.ts';
import { internalRanges } from '../../net/internal-ranges.ts';
import type { Derivation, World } from '../../store/store.ts';
import { describe } from '../addressing/ip-faults.ts';
import { holderOfAddress } from '../addressing/ip-findings.ts';
import { vpcsOfNamespace } from '../addressing/shares.ts';
import { heldInRouter, heldOnNodes } from '../claims/held.ts';
import type { HeldClaim, Use } from '../claims/uses.ts';
import { serverAddresses } from '../host/host-networks.ts';
import { externalSubnetsWith } from '../subnets/pool-overlap.ts';
import { servingNamespace } from '../subnets/subnet-selection.ts';

/** The addresses of nodes and servers in canonical text, each with its holder as messages name it. */
const clusterAddresses: Derivation<Inputs, ReadonlyMap<string, string>> = {
  name: 'clusterAddresses',
  compute(world) {
    const holders = new Map<string, string>();
    for (const node of world.all('Node'))
      for (const address of (world.get('Node', node)?.addresses ?? []).flatMap((text) => parseAddress(text) ?? []))
        holders.set(formatAddress(address), `node ${node}`);
    for (const { address, use } of world.derive(serverAddresses, ''))
      holders.set(address, use === 'APIServer' ? 'the API server' : 'an OVN database');
    return holders;
  },
};

/** Why an address can't be an external IP: its holder. A derivation of its own, so that a new node concerns no other Service. */
const holderOf: Derivation<Inputs, string | undefined, [address: string]> = {
  name: 'holderOfExternalIP',
  compute(world, text) {
    const isHeldFor = (use: Use): boolean => isClaimed(world.derive(heldOnNodes, use), text);
    if (isHeldFor('Services')) return 'the range of ClusterIPs';
    if (isHeldFor('overlay')) return 'a Subnet that the nodes route to';
    if (isHeldFor('join') || isInRanges(links, text)) return 'a network between routers and nodes';
    return world.derive(clusterAddresses, '').get(text);
  },
};

const links = Object.values(internalRanges).flatMap(({ ipv4, ipv6 }) => [parseCidr(ipv4)!, parseCidr(ipv6)!]);

const isClaimed = (claims: readonly HeldClaim[], text: string): boolean =>
  isInRanges(
    claims.map(({ range }) => range),
    text,
  );

/** The same for the Services of one namespace, which also can't have what others use on a physical network, in their Vpc or in its peers. */
export const holderFor: Derivation<Inputs, string | undefined, [namespace: string, address: string]> = {
  name: 'holderOfExternalIPFor',
  compute(world, namespace, text) {
    const holder = world.derive(holderOf, text);
    if (holder !== undefined) return holder;
    const serving = world
      .derive(servingNamespace, namespace)
      .flatMap((name) => world.get('Subnet', name)?.spec.vpc ?? []);
    const vpcs = [...new Set([...serving, ...world.derive(vpcsOfNamespace, namespace)])];
    if (vpcs.some((vpc) => isClaimed(world.derive(heldInRouter, vpc, 'peer'), text))) return 'a peered Vpc';
    const subnets = [...externalSubnetsWith(world, text), ...vpcs.flatMap((vpc) => world.list(subnetsOfVpc, vpc))];
    const other = subnets
      .flatMap((subnet) => holderOfAddress(world, subnet, text) ?? [])
      .find((key) => world.get('IP', key)?.meta.namespace !== namespace);
    return other && describe(world, other, namespace);
  },
};

/** A derivation, so that other edits of the NetworkConfig concern no Service. */
const ignoresAll: Derivation<Inputs, boolean> = {
  name: 'ignoresExternalIPs',
  compute: (world) => world.get('NetworkConfig', defaultName)?.spec.externalIPs === 'Ignore',
};

/** The `externalIPs` of a Service that are served. */
export const servedExternalIPs = (world: World<Inputs>, { externalIPs, meta }: ServiceFacts): readonly string[] =>
  externalIPs.filter(
    (address) => !world.derive(ignoresAll, '') && world.derive(holderFor, meta.namespace, address) === undefined,
  );

/** The event about the first one that is ignored. */
export function refusedExternalIP(
  world: World<Inputs>,
  { externalIPs, meta }: ServiceFacts,
): { readonly reason: string; readonly message: string } | undefined {
  if (externalIPs.length > 0 && world.derive(ignoresAll, ''))
    return {
      reason: 'ExternalIPIgnored',
      message:
        'spec.externalIPs is ignored in this cluster, because the NetworkConfig has externalIPs: Ignore. Remove the field, and use a Service of type LoadBalancer or NodePort.',
    };
  for (const address of externalIPs) {
    const holder = world.derive(holderFor, meta.namespace, address);
    if (holder === undefined) continue;
    return {
      reason: 'ExternalIPIgnored',
      message: `spec.externalIPs: ${address} belongs to ${holder}, so it is ignored. Choose another address. To serve on the addresses of nodes, use a NodePort or a hostPort.`,
    };
  }
  return undefined;
}
