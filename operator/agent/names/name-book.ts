/**
 * What a node's agent remembers of DNS answers: for each domain name in policies, its addresses and how long they stay.
 * An address stays longer than its TTL, because many programs use addresses for longer. Then it expires: for a day more,
 * connections to it go on, and no new ones are allowed.
 */
import { isMeant, mostAddressesOfName } from '../../../src/model/policies/domain-names.ts';
import type { Told } from './dns-answer.ts';

/** How long connections to an expired address go on, in milliseconds. */
export const expiredMs = 86_400_000;

/** An address of a domain name. */
interface Entry {
  /** When it expires, in the time of `performance.now()`. */
  until: number;
  expired: boolean;
  /** The generation of the NodeNames that first held it; infinite until it is written. */
  generation: number;
  /** The namespaces that last had it, if it is a floating address or that of a Service. */
  holders?: readonly string[] | undefined;
}

/** Addresses by name, null for a name that has none to write. */
type Addresses = Readonly<Record<string, readonly string[] | null>>;

/** A part of the book to write, as `NodeNames.spec` has it. */
export interface Page {
  readonly names: Addresses;
  readonly expired: Addresses;
}

/** The book. */
export class NameBook {
  readonly #names = new Map<string, Map<string, Entry>>();
  /** Names whose addresses are others than those that were written. */
  readonly #changed = new Set<string>();
  /** Names that no write had yet. They go with the next one: until then they have no addresses, and need none of their own. */
  readonly #fresh = new Set<string>();
  #holders: ReadonlyMap<string, readonly string[]> = new Map();

  /** Takes what was written, perhaps by an earlier agent. */
  recall(
    { names = {}, expired = {} }: Partial<Readonly<Record<keyof Page, Readonly<Record<string, readonly string[]>>>>>,
    generation: number,
    now: number,
    retentionMs: number,
  ): void {
    // Expired ones first: they were heard of longer ago.
    for (const [texts, entry] of [
      [expired, { until: now, expired: true, generation }],
      [names, { until: now + retentionMs, expired: false, generation }],
    ] as const)
      for (const [name, addresses] of Object.entries(texts)) {
        const entries = this.#names.get(name) ?? new Map<string, Entry>();
        for (const address of addresses) if (!entries.has(address)) entries.set(address, { ...entry });
        this.#names.set(name, entries);
      }
  }

  /** Sets the names in policies. */
  want(names: readonly string[]): void {
    for (const name of names)
      if (!this.#names.has(name)) {
        this.#names.set(name, new Map());
        this.#fresh.add(name);
      }
    for (const name of this.#names.keys())
      if (!names.includes(name)) {
        this.#names.delete(name);
        this.#fresh.delete(name);
        this.#changed.add(name);
      }
  }

  /** Whether a policy means a name. */
  means(name: string): boolean {
    return [...this.#names.keys()].some((policyName) => isMeant(name, policyName));
  }

  /** Sets the namespaces that have addresses of the cluster. An address that has gone to other namespaces no longer belongs to any name. */
  setHolders(holders: ReadonlyMap<string, readonly string[]>): void {
    this.#holders = holders;
    for (const [name, entries] of this.#names)
      for (const [address, entry] of entries) {
        const now = holders.get(address);
        if (!now) continue;
        if (entry.holders && !entry.holders.some((each) => now.includes(each))) {
          entries.delete(address);
          this.#changed.add(name);
        }
        entry.holders = now;
      }
  }

  /**
   * Notes an answer.
   * @returns the entries of its addresses; none if no policy means the name
   */
  note({ name, addresses }: Told, now: number, retentionMs: number): readonly Readonly<Entry>[] {
    return [...this.#names]
      .filter(([policyName]) => isMeant(name, policyName))
      .flatMap(([policyName, entries]) =>
        addresses.map(({ address, ttlSeconds }) => {
          const known = entries.get(address);
          const entry: Entry = known?.expired === false ? known : { until: 0, expired: false, generation: Infinity };
          entry.until = Math.max(entry.until, now + Math.max(retentionMs, ttlSeconds * 1000));
          entry.holders = this.#holders.get(address);
          if (entry !== known) this.#changed.add(policyName);
          // The last one is the one that was heard of last.
          entries.delete(address);
          entries.set(address, entry);
          // Expired ones count, too.
          const [oldest] = entries.keys();
          if (entries.size > mostAddressesOfName && oldest !== undefined) entries.delete(oldest);
          return entry;
        }),
      );
  }

  /** Lets addresses expire whose time is over, and forgets those that expired long ago. */
  expire(now: number): void {
    for (const [name, entries] of this.#names)
      for (const [address, entry] of entries) {
        if (entry.until > now) continue;
        if (entry.expired && entry.until + expiredMs > now) continue;
        if (entry.expired) entries.delete(address);
        entry.expired = true;
        this.#changed.add(name);
      }
  }

  /** Whether something is to be written. */
  get hasChanges(): boolean {
    return this.#changed.size > 0;
  }

  /**
   * Hands out what is to be written.
   * @param whole all names, for an object that does not exist
   */
  take(whole: boolean): {
    readonly page: Page;
    readonly done: (generation: number) => void;
    readonly failed: () => void;
  } {
    const names = whole ? [...this.#names.keys()] : [...new Set([...this.#changed, ...this.#fresh])];
    this.#changed.clear();
    this.#fresh.clear();
    const taken: Entry[] = [];
    const page: { readonly [Part in keyof Page]: Record<string, readonly string[] | null> } = {
      names: {},
      expired: {},
    };
    for (const name of names) {
      const entries = this.#names.get(name);
      taken.push(...(entries?.values() ?? []));
      const addresses = (expired: boolean) =>
        [...(entries ?? [])].flatMap(([address, entry]) => (entry.expired === expired ? [address] : [])).sort();
      const old = addresses(true);
      page.names[name] = entries ? addresses(false) : null;
      page.expired[name] = old.length > 0 ? old : null;
    }
    return {
      page,
      done: (generation) => {
        for (const entry of taken) entry.generation = Math.min(entry.generation, generation);
      },
      failed: () => {
        for (const name of names) this.#changed.add(name);
      },
    };
  }

  /** The object is gone: nothing is written any more. */
  forgetGenerations(): void {
    for (const entries of this.#names.values()) for (const entry of entries.values()) entry.generation = Infinity;
  }
}
