/** Peerings between claims. Consent is given to one object and not to its name, which a stranger may take later. */

import type { VpcClaimPeer } from '../../api/generated/types.ts';
import type { Inputs } from '../../model/facts.ts';
import { keyOf } from '../../model/meta.ts';
import type { World } from '../../store/store.ts';
import { isClaimUsed } from './holdings.ts';

type Claim = Inputs['VpcClaim'];

const entryFor = (peers: readonly VpcClaimPeer[] | undefined, other: VpcClaimPeer): VpcClaimPeer | undefined =>
  peers?.find((peer) => keyOf(peer) === keyOf(other));

const boundUid = ({ spec, consented }: Claim, peer: VpcClaimPeer): string | undefined =>
  peer.uid ?? entryFor(spec.allocated?.peers, peer)?.uid ?? entryFor(consented, peer)?.uid;

/** The peers of a claim with their identities. One that has none yet is bound to the claim that has its name now. */
export const boundPeers = (world: World<Inputs>, claim: Claim): readonly VpcClaimPeer[] =>
  (claim.spec.peers ?? []).flatMap((peer) => {
    const uid = boundUid(claim, peer) ?? world.get('VpcClaim', keyOf(peer))?.meta.uid;
    return uid === undefined ? [] : [{ ...peer, uid }];
  });

/** A new peer needs a grant. A withdrawal does not, so it also counts in an edit that is refused. */
function consents(claim: Claim, { meta }: Claim): boolean {
  const peer = entryFor(claim.spec.peers, meta);
  return peer !== undefined && entryFor(claim.granted?.peers, meta) !== undefined && boundUid(claim, peer) === meta.uid;
}

/** A deleted claim keeps its peers until its last IP is gone. Its other parts can stay much longer. */
const hasLeft = (world: World<Inputs>, { meta }: Claim): boolean =>
  meta.deleting && !world.derive(isClaimUsed, keyOf(meta));

/** The claims that a claim is peered with. */
export const agreedPeers = (world: World<Inputs>, claim: Claim): readonly Claim[] =>
  (claim.spec.peers ?? [])
    .flatMap((peer) => world.get('VpcClaim', keyOf(peer)) ?? [])
    .filter(
      (other) => consents(claim, other) && consents(other, claim) && !hasLeft(world, claim) && !hasLeft(world, other),
    );

/** What the first peer without a peering waits for. */
export function awaitedPeer(world: World<Inputs>, claim: Claim): string | undefined {
  for (const peer of boundOrNamed(world, claim)) {
    const other = world.get('VpcClaim', keyOf(peer));
    if (!other || !entryFor(other.spec.peers, claim.meta))
      return `${keyOf(peer)} does not name ${keyOf(claim.meta)} in spec.peers, or does not exist.`;
    if (hasLeft(world, other)) return `${keyOf(peer)} is being deleted. Remove it from spec.peers.`;
    if (peer.uid !== other.meta.uid)
      return `${keyOf(peer)} is another object than the one that you agreed to. If you trust it, write uid: ${other.meta.uid} in its entry of spec.peers.`;
    if (!consents(other, claim))
      return `The consent of ${keyOf(peer)} is not in force. Ask its team to read that claim's condition.`;
  }
  return undefined;
}

function boundOrNamed(world: World<Inputs>, claim: Claim): readonly VpcClaimPeer[] {
  const bound = boundPeers(world, claim);
  return (claim.spec.peers ?? []).map((peer) => entryFor(bound, peer) ?? peer);
}
