/**
 * `Service.spec.externalIPs` act on every node, and whoever may edit a Service can set them. So addresses that the cluster itself needs are
 * ignored: a Service on one of them could cut all nodes off from the API server.
 */
import type { Inputs } from '../../model/facts.ts';
import type { ServiceFacts } from '../../model/kubernetes/kubernetes.ts';
import { formatAddress, parseAddress } from '../../net/address.ts';
import { contains } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';
import { serverAddresses } from '../addressing/host-networks.ts';
import { heldOnNodes } from '../claims/held.ts';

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
    const address = parseAddress(text);
    const isClusterIP =
      address !== undefined && world.derive(heldOnNodes, 'Services').some(({ range }) => contains(range, address));
    return isClusterIP ? 'the range of ClusterIPs' : world.derive(clusterAddresses, '').get(text);
  },
};

/** The `externalIPs` of a Service that are served. */
export const servedExternalIPs = (world: World<Inputs>, { externalIPs }: ServiceFacts): readonly string[] =>
  externalIPs.filter((address) => world.derive(holderOf, address) === undefined);

/** The event about the first one that is ignored. */
export function refusedExternalIP(
  world: World<Inputs>,
  { externalIPs }: ServiceFacts,
): { readonly reason: string; readonly message: string } | undefined {
  for (const address of externalIPs) {
    const holder = world.derive(holderOf, address);
    if (holder === undefined) continue;
    return {
      reason: 'ExternalIPIgnored',
      message: `spec.externalIPs: ${address} belongs to ${holder}, so it is ignored. Choose another address. To serve on the addresses of nodes, use a NodePort or a hostPort.`,
    };
  }
  return undefined;
}
