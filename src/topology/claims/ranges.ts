/**
 * The one check of a new range against those of other kinds. A kind says what its object wants; uses.ts and held.ts say what is in the way.
 * Objects of one kind are decided together by that kind, in the order of precedence.
 */
import type { Inputs } from '../../model/facts.ts';
import type { Finding } from '../../model/verdict.ts';
import { overlaps } from '../../net/cidr.ts';
import type { World } from '../../store/store.ts';
import { heldInRouter, heldOnNodes } from './held.ts';
import { type Claim, type HeldClaim, kindOf, rivalsOf, type Table, type Use } from './uses.ts';

/** The claims of one use in a table. */
export type Claims = (table: Table, use: Use) => readonly HeldClaim[];

/** An object that wants ranges. */
export interface Newcomer {
  readonly kind: (typeof kindOf)[Use];
  /** What it adds to the router of a Vpc. */
  readonly router?: { readonly vpc: string; readonly wants: readonly Claim[] };
  /** What it adds to the routing table of the nodes. */
  readonly nodes?: readonly Claim[];
  /** What the kinds that are decided before its own have just accepted. Of two objects that arrive together, neither has a status yet. */
  readonly decided?: Claims;
}

/** A range that is wanted, and the one in its way. */
export interface Clash {
  readonly want: Claim;
  readonly held: HeldClaim;
}

/** The first range that an object can't have. */
export function firstClash(world: World<Inputs>, { kind, router, nodes = [], decided }: Newcomer): Clash | undefined {
  const held: Claims = (table, use) => [
    ...(table === 'nodes' ? world.derive(heldOnNodes, use) : world.derive(heldInRouter, router!.vpc, use)),
    ...(decided?.(table, use) ?? []),
  ];
  for (const [table, wants] of [
    ['router', router?.wants ?? []],
    ['nodes', nodes],
  ] as const)
    for (const want of wants)
      for (const use of rivalsOf(table, want.use).filter((each) => kindOf[each] !== kind)) {
        const clash = clashAmong([want], held(table, use));
        if (clash) return clash;
      }
  return undefined;
}

/** The first wanted range that overlaps one of these, whatever their uses. */
export function clashAmong(wants: readonly Claim[], taken: readonly HeldClaim[]): Clash | undefined {
  for (const want of wants) {
    const held = taken.find(({ range }) => overlaps(range, want.range));
    if (held) return { want, held };
  }
  return undefined;
}

/** The first sentence of a message. */
export const describeClash = ({ want, held }: Clash): string => `${want.text} overlaps ${held.text} of ${held.holder}.`;

/**
 * A clash as the reason to refuse the newcomer.
 * @param fix the first half of the advice; the second says how to free the range
 */
export const refusalFor = (clash: Clash | undefined, fix = 'Choose another range'): Finding | undefined =>
  clash && {
    reason: 'Overlap',
    refs: clash.held.vpc === undefined ? [] : [`Vpc/${clash.held.vpc}`],
    value: clash.want.text,
    message: `${describeClash(clash)} ${fix}${clash.held.release === undefined ? '' : `, or ${clash.held.release}`}.`,
  };
