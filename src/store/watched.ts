/** Keeps one derived value for each object of a kind up to date, and knows which are stale. */
import { DerivedCell, type DerivedCellType } from './graph.ts';
import type { Key, Store, World } from './store.ts';

/** A computed value, or the error that its computation threw: a bug, which affects this object only. */
export type Refreshed<V> = { readonly value: V } | { readonly error: unknown };

/** The derived values of one kind. */
export class WatchedDerivations<Inputs, V> {
  readonly #stale = new Set<Key>();
  readonly #store: Store<Inputs>;
  readonly #type: DerivedCellType<V> & { onStale(key: Key): void };
  readonly #cells = new Map<Key, DerivedCell<V>>();

  constructor(
    store: Store<Inputs>,
    name: string,
    compute: (world: World<Inputs>, key: Key) => V,
    onStale: () => void = () => {},
  ) {
    this.#store = store;
    this.#type = {
      name,
      compute: (key) => compute(store.world, key),
      onStale: (key) => {
        this.#stale.add(key);
        onStale();
      },
    };
  }

  /** Objects whose value may not be as new as the store. They may be refreshed during an iteration. */
  get stale(): ReadonlySet<Key> {
    this.#store.graph.settle();
    return this.#stale;
  }

  /** Starts to follow an object; does nothing when it is followed. */
  add(key: Key): void {
    if (this.#cells.has(key)) return;
    this.#cells.set(key, new DerivedCell(this.#type, key));
    this.#type.onStale(key);
  }

  /** Stops following an object; says whether it was followed. */
  remove(key: Key): boolean {
    const cell = this.#cells.get(key);
    if (!cell) return false;
    this.#store.graph.drop(cell as DerivedCell<unknown>);
    this.#stale.delete(key);
    return this.#cells.delete(key);
  }

  /** Computes one value and marks it fresh. `undefined` when the object is not followed. */
  refresh(key: Key): Refreshed<V> | undefined {
    const cell = this.#cells.get(key);
    this.#stale.delete(key);
    if (!cell) return undefined;
    try {
      return { value: this.#store.graph.value(cell) };
    } catch (error) {
      return { error };
    }
  }

  /** Frees the memory of one value until it is asked for again. */
  forget(key: Key): void {
    const cell = this.#cells.get(key);
    if (cell) this.#store.graph.forget(cell as DerivedCell<unknown>);
  }

  /** Marks a value stale, so that the caller sees it again. If it has not changed, it is not computed again. */
  ask(key: Key): void {
    if (this.#cells.has(key)) this.#stale.add(key);
  }

  /** Whether the object is followed. */
  has(key: Key): boolean {
    return this.#cells.has(key);
  }

  /** Keys of all followed objects. */
  keys(): Iterable<Key> {
    return this.#cells.keys();
  }
}
