/** Who had which address when the agent last knew. An agent that starts compares that with the cluster, and so finds what was released meanwhile. */

/** An address and who had it. */
export type Holding = readonly [address: string, holder: string];

/** Holders by scope, such as a Subnet, and address. */
export class Holders {
  readonly #scopes = new Map<string, Map<string, string>>();

  /** Reads what {@link Holders.text} returned. Any other text has no holders. */
  static from(text: string): Holders {
    const holders = new Holders();
    try {
      for (const [scope, all] of JSON.parse(text) as [string, Holding[]][]) holders.#scopes.set(scope, new Map(all));
    } catch {
      holders.#scopes.clear();
    }
    return holders;
  }

  /** Everything, for a file. */
  get text(): string {
    return JSON.stringify([...this.#scopes].map(([scope, all]) => [scope, [...all]]));
  }

  /** The scopes that have been set. */
  get scopes(): readonly string[] {
    return [...this.#scopes.keys()];
  }

  /** Sets all holders of a scope. @returns the holdings that have ended */
  replace(scope: string, present: ReadonlyMap<string, string>): readonly Holding[] {
    const before = this.#scopes.get(scope) ?? [];
    if (present.size === 0) this.#scopes.delete(scope);
    else this.#scopes.set(scope, new Map(present));
    return [...before].filter(([address, holder]) => present.get(address) !== holder);
  }

  /** Replaces the holdings of one IP. Another IP may have taken an address already. @returns the holdings that have ended */
  change(scope: string, before: readonly Holding[], now: readonly Holding[]): readonly Holding[] {
    const all = this.#scopes.get(scope) ?? new Map<string, string>();
    this.#scopes.set(scope, all);
    const touched = new Map([...before, ...now].map(([address]) => [address, all.get(address)]));
    for (const [address, holder] of before) if (all.get(address) === holder) all.delete(address);
    for (const [address, holder] of now) all.set(address, holder);
    return [...touched].flatMap(([address, holder]) =>
      holder === undefined || all.get(address) === holder ? [] : [[address, holder] as const],
    );
  }
}
