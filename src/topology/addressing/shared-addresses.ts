/** Addresses of External Subnets that were in use when a node arrived with them. The holder keeps its address, and two hosts answer for it. */
import type { Inputs, IPFacts } from '../../model/facts.ts';
import { claimedAddresses, ipsByAddress } from '../../model/indexes.ts';
import type { Finding } from '../../model/verdict.ts';
import type { Derivation, World } from '../../store/store.ts';
import { describe } from './ip-faults.ts';

/** An address that a node and an IP both have. */
interface SharedAddress {
  readonly node: string;
  readonly address: string;
  /** The key of the IP. */
  readonly ip: string;
}

const sharedAddresses: Derivation<Inputs, readonly SharedAddress[], [subnet: string]> = {
  name: 'sharedAddresses',
  compute(world, subnet) {
    if (world.get('Subnet', subnet)?.spec.type !== 'External') return [];
    return world.all('Node').flatMap((node) =>
      (world.get('Node', node)?.internalAddresses ?? []).flatMap((address) =>
        world
          .list(ipsByAddress, subnet, address)
          .filter((ip) => world.get('IP', ip)?.accepted)
          .map((ip) => ({ node, address, ip })),
      ),
    );
  },
};

/** The finding for an IP whose address a node has too. */
export function sharedAddressFinding(world: World<Inputs>, ip: IPFacts): Finding | undefined {
  const shared = world
    .derive(sharedAddresses, ip.spec.subnet)
    .find(({ address }) => claimedAddresses(ip).includes(address));
  return (
    shared && {
      reason: 'AddressShared',
      message: `Node ${shared.node} has address ${shared.address} too, so hosts on the network may reach either. Give the node another address, or replace this IP.`,
    }
  );
}

/** The same as a note of the Subnet, about the first such address; empty if there is none. */
export function sharedAddressNote(world: World<Inputs>, subnet: string): string {
  const [first] = world.derive(sharedAddresses, subnet);
  return first
    ? `Node ${first.node} has address ${first.address}, which is held by ${describe(world, first.ip)}. Give one of them another address.`
    : '';
}
