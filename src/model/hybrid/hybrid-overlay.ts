/** The hybrid overlay as it is in effect. Rows and agents follow the status, so both change together and at most once a second. */
import { defaultName, type HybridOverlayPeer } from '../../api/index.ts';
import { parseAddress } from '../../net/address.ts';
import { type Cidr, networkOfOne, parseCidrs } from '../../net/cidr.ts';
import { DisjointRanges } from '../../net/disjoint-ranges.ts';
import { tunnelPorts } from '../../net/tunnel.ts';
import type { Derivation, World } from '../../store/store.ts';
import type { Inputs } from '../facts.ts';
import type { HybridState } from './hybrid-facts.ts';

/** `undefined` while there is none. */
export const hybridState: Derivation<Inputs, HybridState | undefined> = {
  name: 'hybridState',
  compute: (world) => world.get('NetworkConfig', defaultName)?.hybridOverlay,
};

/** The Subnet that foreign nodes share. */
export const hybridSubnet: Derivation<Inputs, string | undefined> = {
  name: 'hybridSubnet',
  compute: (world) => world.derive(hybridState, '')?.subnet,
};

/** The Vpc of that Subnet. */
export const hybridVpc: Derivation<Inputs, string | undefined> = {
  name: 'hybridVpc',
  compute(world) {
    const subnet = world.derive(hybridSubnet, '');
    return subnet === undefined ? undefined : world.get('Subnet', subnet)?.spec.vpc;
  },
};

/** Whether it has the UDP port that EVPN and OVN's own VXLAN tunnels need. */
export const hybridHasVxlanPort: Derivation<Inputs, boolean> = {
  name: 'hybridHasVxlanPort',
  compute: (world) => world.derive(hybridState, '')?.port === tunnelPorts.VXLAN,
};

/** A range behind a connected peer. */
export interface PeerRange {
  readonly range: Cidr;
  readonly peer: HybridOverlayPeer;
}

/** The ranges of all connected peers, in ascending order. No two overlap. */
export const peerRanges: Derivation<Inputs, readonly PeerRange[]> = {
  name: 'peerRanges',
  compute: (world) =>
    (world.derive(hybridState, '')?.peers ?? [])
      .flatMap((peer) => parseCidrs(peer.cidrs).map((range) => ({ range, peer })))
      .sort((a, b) => (a.range.first < b.range.first ? -1 : 1)),
};

/** The ranges that a Vpc reaches through the hybrid overlay. */
export const hybridRangesOf = (world: World<Inputs>, vpc: string): readonly Cidr[] =>
  world.derive(hybridVpc, '') === vpc ? world.derive(peerRanges, '').map(({ range }) => range) : [];

/** The look-up for each list, which the store keeps for as long as it is unchanged. */
const lookUps = new WeakMap<readonly PeerRange[], DisjointRanges<PeerRange>>();

/** The connected peer that has an address of the shared Vpc. */
export function peerAt(world: World<Inputs>, text: string): HybridOverlayPeer | undefined {
  return world.derive(hybridSubnet, '') === undefined ? undefined : world.derive(peerOfAddress, text);
}

const peerOfAddress: Derivation<Inputs, HybridOverlayPeer | undefined> = {
  name: 'peerOfAddress',
  compute(world, text) {
    const all = world.derive(peerRanges, '');
    let lookUp = lookUps.get(all);
    if (!lookUp) {
      lookUp = new DisjointRanges();
      for (const each of all) lookUp.add(each);
      lookUps.set(all, lookUp);
    }
    const address = parseAddress(text);
    return address && lookUp.overlapping(networkOfOne(address))?.peer;
  },
};

const endpointPrefix = 'endpoint/';

/** The name of an entry of `endpoints` among the peers. No Node can have it. */
export const endpointName = (name: string): string => `${endpointPrefix}${name}`;

/** How messages call a peer. */
export const describePeer = (name: string): string =>
  name.startsWith(endpointPrefix) ? `endpoint ${name.slice(endpointPrefix.length)}` : `foreign node ${name}`;
