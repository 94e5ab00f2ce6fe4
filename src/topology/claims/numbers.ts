/**
 * Numbers of links, from which their addresses and interface names follow. An object stores its number in its status and keeps it. One that has
 * none yet gets the first free number from a hash of its name on. Releases that stored no numbers chose the same way, so an upgrade changes none.
 */
import { getOrCreate } from '../../store/get-or-create.ts';

/** An object that needs a number. */
export interface NumberClaim {
  readonly name: string;
  /** The number in its status. */
  readonly stored: number | undefined;
  /** Where the number must be unique, for example the routers at both ends of the link. */
  readonly scopes: readonly string[];
}

/** The numbers of one kind of link. */
export class Numbers {
  readonly #size: number;
  readonly #hash: (name: string) => number;
  readonly #isReserved: (number: number) => boolean;
  readonly #taken = new Map<string, Set<number>>();
  readonly #given = new Map<string, number>();

  /**
   * @param claims all objects, in order: if two have stored the same number, as after a partial restore, the first keeps it
   * @param isReserved whether an object that is not among them has a number
   */
  constructor(
    size: number,
    hash: (name: string) => number,
    claims: readonly NumberClaim[],
    isReserved: (number: number) => boolean = () => false,
  ) {
    this.#isReserved = isReserved;
    this.#size = size;
    this.#hash = hash;
    for (const claim of claims) if (claim.stored !== undefined && claim.stored < size) this.#take(claim, claim.stored);
  }

  /** The number of an object; `undefined` if none is free. */
  of(claim: NumberClaim): number | undefined {
    if (this.#given.has(claim.name)) return this.#given.get(claim.name);
    const first = this.#hash(claim.name);
    for (let tries = 0; tries < this.#size; tries++) {
      const number = (first + tries) % this.#size;
      if (this.#take(claim, number)) return number;
    }
    return undefined;
  }

  #take({ name, scopes }: NumberClaim, number: number): boolean {
    const taken = scopes.map((scope) => getOrCreate(this.#taken, scope, () => new Set<number>()));
    if (taken.some((numbers) => numbers.has(number)) || this.#isReserved(number)) return false;
    for (const numbers of taken) numbers.add(number);
    this.#given.set(name, number);
    return true;
  }
}

/** The numbers of objects that all need one, and share one scope. Those that come first choose first. */
export function numbersOf(
  size: number,
  hash: (name: string) => number,
  objects: readonly { readonly meta: { readonly name: string }; readonly link?: number | undefined }[],
): ReadonlyMap<string, number> {
  const claims = objects.map(({ meta, link }): NumberClaim => ({ name: meta.name, stored: link, scopes: [''] }));
  const numbers = new Numbers(size, hash, claims);
  const given = new Map<string, number>();
  for (const claim of claims) {
    const number = given.size < size ? numbers.of(claim) : undefined;
    if (number !== undefined) given.set(claim.name, number);
  }
  return given;
}
