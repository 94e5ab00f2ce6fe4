/** One direction of a VpcPeering: what pods of one Vpc reach of the other. */
import type { Inputs } from '../../model/facts.ts';
import { compare } from '../../model/precedence.ts';
import type { Finding } from '../../model/verdict.ts';
import { formatCidr, overlaps, parseCidrs } from '../../net/cidr.ts';
import type { DisjointRanges } from '../../net/disjoint-ranges.ts';
import type { World } from '../../store/store.ts';
import { fixOf, type Known, obstacle } from './ranges.ts';

/** What a direction is made of. */
interface DirectionOptions {
  readonly world: World<Inputs>;
  readonly peering: string;
  /** The Vpc whose pods reach something. */
  readonly from: string;
  /** What its router knows; ranges that are taken join it. */
  readonly known: DisjointRanges<Known>;
  /** What the other Vpc offers. */
  readonly offers: readonly Known[];
  /** Why a range that is free is left out all the same. */
  readonly withheld: (offer: Known) => Finding | undefined;
}

/** A direction while it is decided, range by range. */
export class Direction {
  readonly #options: DirectionOptions;
  #undecided: readonly Known[];
  readonly #reached: Known[] = [];

  constructor(options: DirectionOptions) {
    this.#options = options;
    this.#undecided = options.offers;
  }

  /** The ranges that pods reach, whatever was decided first: IPv4, then IPv6, in ascending order. */
  get reached(): readonly Known[] {
    return [...this.#reached].sort(
      ({ range: a }, { range: b }) => compare(a.family, b.family) || (a.first < b.first ? -1 : 1),
    );
  }

  /** Takes the ranges that are in force already. */
  keep(inForce: readonly string[]): void {
    const before = parseCidrs(inForce);
    const isKept = ({ range, earlier }: Known) =>
      before.some(
        (each) => (each.prefix <= range.prefix || earlier?.includes(formatCidr(each))) && overlaps(each, range),
      ) && !this.#options.known.overlapping(range);
    const kept = new Set(this.#undecided.filter(isKept));
    this.#undecided = this.#undecided.filter((each) => !kept.has(each));
    for (const each of kept) this.#take(each);
  }

  /** Why the first range that is not decided can't be reached. */
  get conflict(): Finding | undefined {
    return this.#firstConflict(this.#undecided);
  }

  /** Why a new peering is refused. A physical network is only left out: its pods can still be reached as its hosts are. */
  get refusal(): Finding | undefined {
    return this.#firstConflict(this.#undecided.filter(({ physical }) => physical === undefined));
  }

  #firstConflict(offers: readonly Known[]): Finding | undefined {
    for (const each of offers) {
      const finding = this.#conflictOf(each);
      if (finding) return finding;
    }
    return undefined;
  }

  /** Takes the ranges that are not decided, as far as they can be reached. */
  takeRest(): void {
    for (const each of this.#undecided) if (!this.#conflictOf(each)) this.#take(each);
  }

  #take(each: Known): void {
    this.#options.known.add({ ...each, peering: this.#options.peering });
    this.#reached.push(each);
  }

  #conflictOf(offer: Known): Finding | undefined {
    const { world, from, known } = this.#options;
    const other = known.overlapping(offer.range);
    if (!other) return obstacle(world, from, offer) ?? this.#options.withheld(offer);
    const where =
      other.peering === undefined
        ? ` in Vpc ${from}`
        : `, which Vpc ${from} reaches through VpcPeering ${other.peering}`;
    return {
      reason: 'Overlap',
      refs: [`Vpc/${from}`],
      value: formatCidr(offer.range),
      message: `${formatCidr(offer.range)} of ${offer.holder} overlaps ${formatCidr(other.range)} of ${other.holder}${where}. ${fixOf(offer)}`,
    };
  }
}
