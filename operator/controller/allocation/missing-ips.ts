/** The IPs that are missing while their pod runs. The allocator creates them again as they were, and their addresses stay reserved until then. */

import type { Inputs, IPFacts } from '../../../src/model/facts.ts';
import { keyOf } from '../../../src/model/meta.ts';
import type { Store } from '../../../src/store/store.ts';
import { WatchedDerivations } from '../../../src/store/watched.ts';
import { holdsPod } from '../../../src/topology/addressing/ip.ts';

/** The interface of one life of a pod. */
export const lifeOf = ({ bound, spec }: IPFacts): string => `${bound?.uid}/${spec.interface}`;

/** The missing IPs by {@link lifeOf} and by their key. */
export class MissingIPs {
  readonly #byLife = new Map<string, IPFacts>();
  readonly #byKey = new Map<string, IPFacts>();
  readonly #isHeld: WatchedDerivations<Inputs, boolean>;

  constructor(store: Store<Inputs>) {
    this.#isHeld = new WatchedDerivations(store, 'missing IP', (world, life) =>
      holdsPod(world, this.#byLife.get(life)!),
    );
  }

  /** The missing IP of a pod's interface. */
  get(life: string): IPFacts | undefined {
    return this.#byLife.get(life);
  }

  /** The missing IP that had a key. */
  withKey(key: string): IPFacts | undefined {
    return this.#byKey.get(key);
  }

  /** Adds an IP, in place of an earlier one of the same interface. */
  add(ip: IPFacts): void {
    this.take(lifeOf(ip));
    this.#byLife.set(lifeOf(ip), ip);
    this.#byKey.set(keyOf(ip.meta), ip);
    this.#isHeld.add(lifeOf(ip));
  }

  /** Removes an IP and returns it. */
  take(life: string): IPFacts | undefined {
    const ip = this.#byLife.get(life);
    if (!ip) return undefined;
    this.#isHeld.remove(life);
    this.#byLife.delete(life);
    if (this.#byKey.get(keyOf(ip.meta)) === ip) this.#byKey.delete(keyOf(ip.meta));
    return ip;
  }

  /** The lives that have ended since the last call. */
  ended(): readonly string[] {
    return [...this.#isHeld.stale].filter((life) => {
      const isHeld = this.#isHeld.refresh(life)!;
      if ('error' in isHeld) throw isHeld.error;
      return !isHeld.value;
    });
  }
}
