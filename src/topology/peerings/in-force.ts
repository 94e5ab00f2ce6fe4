/**
 * What Vpcs reach through VpcPeerings according to their status: a new Subnet must leave it alone, and some pods need routes there. Reads facts
 * only, because peerings depend on Subnets.
 */
import type { Inputs } from '../../model/facts.ts';
import { subnetsOfVpc } from '../../model/indexes.ts';
import { isPhysical } from '../../model/physical.ts';
import type { Finding } from '../../model/verdict.ts';
import { overlaps, parseCidr } from '../../net/cidr.ts';
import type { Derivation, World } from '../../store/store.ts';

/** Ranges of another Vpc that are reached. */
export interface ReachedRanges {
  readonly peering: string;
  readonly vpc: string;
  readonly cidrs: readonly string[];
  /** The ranges to which that Vpc can answer. */
  readonly senders: readonly string[];
}

/** What each Vpc reaches through peerings that are in force. */
const reachedByVpc: Derivation<Inputs, ReadonlyMap<string, readonly ReachedRanges[]>> = {
  name: 'reachedByVpc',
  compute(world) {
    const found = new Map<string, ReachedRanges[]>();
    for (const name of world.all('VpcPeering')) {
      const { spec, accepted, reached } = world.get('VpcPeering', name)!;
      if (!accepted) continue;
      const { vpc, peer } = spec;
      for (const [from, to, cidrs, senders] of [
        [vpc, peer, reached.peerCidrs, reached.cidrs],
        [peer, vpc, reached.cidrs, reached.peerCidrs],
      ] as const)
        found.set(from, [...(found.get(from) ?? []), { peering: name, vpc: to, cidrs, senders }]);
    }
    return found;
  },
};

/** What pods of a Subnet reach through peerings that offer it, without physical networks: their own routers lead there. */
export const reachedFromSubnet: Derivation<Inputs, readonly ReachedRanges[]> = {
  name: 'reachedFromSubnet',
  compute(world, name) {
    const { vpc = '', cidrs: own = [] } = world.get('Subnet', name)?.spec ?? {};
    return (world.derive(reachedByVpc, '').get(vpc) ?? []).flatMap((reached) => {
      const families = own.filter((text) => overlapsAny(text, reached.senders)).map((text) => parseCidr(text)?.family);
      const physical = world.list(subnetsOfVpc, reached.vpc).flatMap((each) => {
        const subnet = world.get('Subnet', each);
        return subnet?.accepted && isPhysical(subnet) ? subnet.spec.cidrs : [];
      });
      const cidrs = reached.cidrs.filter(
        (text) => families.includes(parseCidr(text)?.family) && !overlapsAny(text, physical),
      );
      return cidrs.length === 0 ? [] : [{ ...reached, cidrs }];
    });
  },
};

function overlapsAny(text: string, others: readonly string[]): boolean {
  const range = parseCidr(text);
  return range !== undefined && others.flatMap((each) => parseCidr(each) ?? []).some((each) => overlaps(each, range));
}

/** Why a Vpc can't have a new Subnet with these ranges: its pods reach other pods there. */
export function reachedAlready(world: World<Inputs>, vpc: string, cidrs: readonly string[]): Finding | undefined {
  for (const { peering, vpc: other, cidrs: reached } of world.derive(reachedByVpc, '').get(vpc) ?? [])
    for (const text of cidrs) {
      const taken = reached.find((each) => overlapsAny(each, [text]));
      if (taken !== undefined)
        return {
          reason: 'Overlap',
          message: `${text} overlaps ${taken} of Vpc ${other}, which Vpc ${vpc} reaches through VpcPeering ${peering}. Choose another range, or leave that one out of the VpcPeering.`,
        };
    }
  return undefined;
}
