/**
 * IPs that the controller retained for a StatefulSet or virtual machine and that have no owner any more. Backup tools save no owner references,
 * because uids change, and `kubectl delete --cascade=orphan` removes them. Without one the IP would never be released.
 */
import type { Inputs, IPFacts } from '../../model/facts.ts';
import type { Keeper } from '../../model/kubernetes/stateful-sets.ts';
import { keyOf } from '../../model/meta.ts';
import { parseAddress } from '../../net/address.ts';
import type { World } from '../../store/store.ts';
import { familyFor, subnetNetwork } from '../subnets/subnets.ts';
import { establishedHolder, rivalOf } from './winner.ts';

/** How long such an IP waits for its owner: a restore may create the IPs hours before the rest. */
export const ownerlessSeconds = 24 * 60 * 60;

/** The key of the fact `Clock` of such an IP. */
export const clockOf = (ip: string): string => `IP ${ip}`;

/** The owner that such an IP gets. None before its Subnet is there, which says whether the owner keeps addresses. */
export function newOwner(world: World<Inputs>, { meta, ownerless, spec }: IPFacts): Keeper | undefined {
  if (!ownerless || !spec.target || !world.get('Subnet', spec.subnet)) return undefined;
  const isMachine = spec.target.kind === 'VirtualMachine';
  const kind = isMachine ? 'VirtualMachine' : 'StatefulSet';
  const name = isMachine ? spec.target.name : spec.target.name.replace(/-\d+$/, '');
  const owner = world.get(kind, `${meta.namespace}/${name}`)?.meta;
  return owner && !owner.deleting ? { kind, name, uid: owner.uid } : undefined;
}

/**
 * Whether a retained address, when a backup tool restored its IP, was another pod's already, or its Subnet had other CIDRs. No user chose this
 * address, so the next pod gets another one.
 */
export function hasLostAddress(
  world: World<Inputs>,
  { accepted, keptFor, meta, ownerless, programmed, spec }: IPFacts,
): boolean {
  if (!(keptFor || ownerless) || accepted || programmed) return false;
  const network = world.derive(subnetNetwork, spec.subnet);
  return (spec.addresses ?? []).some((text) => {
    const address = parseAddress(text);
    if (network && address && !familyFor(network, address)) return true;
    return rivalOf(world, keyOf(meta), establishedHolder, 'address', spec.subnet, text) !== undefined;
  });
}

/** Whether such an IP waits for its owner. It is released when the owner does not come back. */
export const awaitsOwner = (world: World<Inputs>, ip: IPFacts): boolean => clockFor(world, ip) !== undefined;

/** Whether such an IP has waited long enough. */
export const isForgotten = (world: World<Inputs>, ip: IPFacts): boolean => clockFor(world, ip)?.expired === true;

const clockFor = (world: World<Inputs>, ip: IPFacts): Inputs['Clock'] | undefined =>
  ip.ownerless && !newOwner(world, ip) ? world.get('Clock', clockOf(keyOf(ip.meta))) : undefined;
