/**
 * Addresses of External Subnets that belong to hosts on the physical network. Agents find them before a pod gets its port;
 * no pod, Gateway or Service gets such an address then. What runs with an address keeps it.
 */

import type { NodeNetworkForeignAddress } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { parseRange, type Range } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';
import { serverAddresses } from '../host/host-networks.ts';
import { nodeAddresses } from '../join-network/node-addresses.ts';
import { pooledIn } from './pool-overlap.ts';

/** What all nodes report of a Subnet. */
export const foreignAddresses: Derivation<Inputs, readonly NodeNetworkForeignAddress[]> = {
  name: 'foreignAddresses',
  compute: (world, subnet) =>
    world
      .all('NodeNetwork')
      .flatMap((node) => world.derive(reported, node))
      .filter((each) => each.subnet === subnet),
};

/** A derivation of its own, so that other changes of a NodeNetwork concern no Subnet. */
const reported: Derivation<Inputs, readonly NodeNetworkForeignAddress[]> = {
  name: 'reportedForeignAddresses',
  compute: (world, node) => (world.get('Node', node) ? (world.get('NodeNetwork', node)?.foreignAddresses ?? []) : []),
};

/** What nodes report, and the addresses of nodes, servers and the Services that nodes serve, as ranges of one address. */
export const foreignRanges = (world: World<Inputs>, subnet: string): readonly Range[] =>
  [
    ...world.derive(pooledIn, subnet),
    ...[...world.derive(foreignAddresses, subnet), ...world.derive(serverAddresses, '')].map(({ address }) => address),
    ...world.derive(nodeAddresses, ''),
  ].flatMap((text) => parseRange(text) ?? []);
