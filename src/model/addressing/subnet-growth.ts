/** The ranges that a Subnet has, which are narrower or fewer than those of its spec until the controller has let them grow. */
import type { SubnetSpec, SubnetStatus } from '../../api/index.ts';
import { isWithin } from '../../net/cidr.ts';
import { isIPv6Text } from '../../net/text.ts';
import { equal } from '../../store/equal.ts';

/** What the facts of a Subnet say about its growth. */
export interface GrowthFacts {
  /** Wider ranges or a second family that its spec asks for, and whether its status says that they must wait. */
  readonly growth?: { readonly cidrs: readonly string[]; readonly refused: boolean };
  /** Ranges that it has outgrown. */
  readonly earlierCidrs?: readonly string[] | undefined;
}

/** The facts of a Subnet with the ranges and the router's addresses of its status. */
export function withRangesInForce<Facts extends { readonly spec: SubnetSpec; readonly accepted: boolean }>(
  facts: Facts,
  status: SubnetStatus | undefined,
): Facts & GrowthFacts {
  const { cidrs, earlierCidrs, refusedCidrs, gateways } = status ?? {};
  const wanted = facts.spec.cidrs;
  if (!cidrs || !areWithin(cidrs, wanted)) return facts;
  const grows = !equal(cidrs, wanted);
  if (!grows && !earlierCidrs && !refusedCidrs) return facts;
  // The first address of a wider range may be another one, and pods have the old one as their default route.
  const known = [...((earlierCidrs && gateways) ?? []), ...(facts.spec.gateways ?? [])];
  const inEffect = cidrs.flatMap((cidr) => known.find((address) => isIPv6Text(address) === isIPv6Text(cidr)) ?? []);
  return {
    ...facts,
    spec: { ...facts.spec, cidrs, ...(known.length > 0 ? { gateways: inEffect } : {}) },
    // Only the wider ranges are not accepted.
    accepted: facts.accepted || refusedCidrs !== undefined,
    earlierCidrs,
    ...(grows ? { growth: { cidrs: wanted, refused: equal(refusedCidrs, wanted) } } : {}),
  };
}

const areWithin = (inner: readonly string[], outer: readonly string[]): boolean =>
  inner.length <= outer.length && inner.every((text, index) => isWithin(text, outer[index]!));
