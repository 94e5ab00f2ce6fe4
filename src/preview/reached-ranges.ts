/** The ranges to which a pod can open connections, as far as routes and the isolation of Subnets decide. */
import type { PortRange } from '../api/index.ts';
import { isPhysical } from '../model/addressing/physical.ts';
import type { Inputs } from '../model/facts.ts';
import type { Address } from '../net/address.ts';
import { type Cidr, formatCidr, overlaps, parseCidr } from '../net/cidr.ts';
import type { Derivation, World } from '../store/store.ts';
import { peersOf } from '../topology/peerings/peerings.ts';
import { openPortsOf } from '../topology/policies/subnet-isolation.ts';
import { agreedPeeringsOf } from '../topology/services/remote-peerings.ts';
import { acceptedSubnetsOf, subnetNetwork } from '../topology/subnets/subnets.ts';
import { portText } from './words.ts';

/** What a pod reaches. */
export interface ReachedRanges {
  /** Ranges of its Vpc, and of Vpcs that a VpcPeering connects, in the families of its addresses. */
  readonly reaches: readonly string[];
  /** The open ports of those ranges whose Subnet admits the pod on some ports only. */
  readonly reachedPorts?: Readonly<Record<string, readonly PortRange[]>>;
}

/** A range to which a Vpc has a route, and its Subnet if that is in this cluster. */
interface Destination {
  readonly range: Cidr;
  readonly subnet?: string | undefined;
}

/** What a pod with these addresses in a Subnet reaches. */
export function reachedRanges(world: World<Inputs>, from: string, addresses: readonly Address[]): ReachedRanges {
  const reaches: string[] = [];
  const reachedPorts: Record<string, readonly PortRange[]> = {};
  for (const { range, subnet } of world.derive(destinationsFrom, from)) {
    const address = addresses.find(({ family }) => family === range.family);
    if (!address) continue;
    const open = subnet === undefined ? 'all' : openPortsOf(world, subnet, address);
    if (open !== 'all' && open.length === 0) continue;
    reaches.push(formatCidr(range));
    if (open !== 'all') reachedPorts[formatCidr(range)] = open;
  }
  return { reaches: reaches.sort(), ...(Object.keys(reachedPorts).length > 0 && { reachedPorts }) };
}

const destinationsFrom: Derivation<Inputs, readonly Destination[], [subnet: string]> = {
  name: 'destinationsFromSubnet',
  compute(world, from) {
    const vpc = world.derive(subnetNetwork, from)?.vpc ?? '';
    const routed = (world.get('Vpc', vpc)?.spec.staticRoutes ?? []).flatMap(({ destination = '', blackhole }) =>
      blackhole ? [] : (parseCidr(destination) ?? []),
    );
    const own = [...subnetsIn(world, vpc), ...routed.map((range) => ({ range }))];
    // Pods on a physical network have no way across a peering.
    if (isPhysical(world.get('Subnet', from))) return own;
    const peered = world.derive(peersOf, vpc).flatMap((peer) => {
      const subnets = subnetsIn(world, peer.vpc);
      return peer.reached.map((range) => ({
        range,
        subnet: subnets.find((each) => overlaps(each.range, range))?.subnet,
      }));
    });
    const remote = agreedPeeringsOf(world, vpc).flatMap(({ peerCidrs }) => peerCidrs.map((range) => ({ range })));
    return [...own, ...peered, ...remote];
  },
};

const subnetsIn = (world: World<Inputs>, vpc: string): readonly Destination[] =>
  world
    .derive(acceptedSubnetsOf, vpc)
    .flatMap((subnet) => world.derive(subnetNetwork, subnet)!.families.map(({ cidr }) => ({ range: cidr, subnet })));

/** `10.1.0.0/24`, or `10.1.0.0/24 (only TCP 5432)`. */
export function reachedText({ reachedPorts }: ReachedRanges, range: string): string {
  const ports = reachedPorts?.[range];
  return ports ? `${range} (only ${[...new Set(ports.map(portText))].join(', ')})` : range;
}
