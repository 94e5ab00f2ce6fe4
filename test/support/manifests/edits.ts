// Random edits of manifests, the same for the same seed: what people change, remove, leave empty and get wrong.
import fc from 'fast-check';
import type { ManifestObject } from '../../../src/manifests/documents.ts';
import { settings } from '../fuzz/broken.ts';

type Tree = Record<string, unknown>;

/** A field or an entry of a list. */
interface Spot {
  readonly parent: Tree;
  readonly key: string;
  /** The kind and the path, without the numbers of entries. */
  readonly path: string;
}

const isTree = (value: unknown): value is Tree => typeof value === 'object' && value !== null;

const spotsIn = (parent: Tree, path: string): readonly Spot[] =>
  Object.entries(parent).flatMap(([key, value]) => {
    const spot = { parent, key, path: Array.isArray(parent) ? `${path}[]` : `${path}.${key}` };
    return [spot, ...(isTree(value) ? spotsIn(value, spot.path) : [])];
  });

const spotsOf = (object: ManifestObject): readonly Spot[] =>
  spotsIn(object, object.kind).filter(({ path }) => !/^\w+\.(apiVersion|kind|metadata(\.name(space)?)?)$/.test(path));

const wrongValues: readonly unknown[] = [
  ...['', 'Web', 'a b', 'a.b', '-a', 'x'.repeat(64), '80', '80-90', 'tcp', 'ingress', 'Allow', 'None'],
  ...['8.8.8.8', '10.0.0.0/33', '10.0.0.5/24', '010.0.0.0/8', '0.0.0.0/0', '::ffff:10.0.0.1', '127.0.0.1', 'FD01::0:5'],
  ...[0, -1, 2, 1.5, 70_000, 2 ** 31, true, [], {}, ['a'], { app: 'db' }],
];

/** Edits manifests. New values come from the same place of other objects. */
export class Editor {
  readonly #numbers: Iterator<number>;
  readonly #values = new Map<string, unknown[]>();

  constructor(samples: readonly ManifestObject[]) {
    const [numbers] = fc.sample(fc.infiniteStream(fc.noBias(fc.nat())), { seed: settings.seed, numRuns: 1 });
    this.#numbers = numbers![Symbol.iterator]();
    for (const { parent, key, path } of samples.flatMap(spotsOf))
      this.#values.set(path, [...(this.#values.get(path) ?? []), parent[key]]);
  }

  pick<T>(all: readonly T[]): T {
    return all[(this.#numbers.next().value as number) % all.length]!;
  }

  /** A copy with one to three edits. @param isCareless whether they may be of any nonsense */
  edited(object: ManifestObject, isCareless: boolean): ManifestObject {
    const copy = structuredClone(object);
    for (let left = this.pick([1, 1, 2, 3]); left > 0; left--) {
      const spots = spotsOf(copy);
      const top = { parent: copy as Tree, key: 'metadata', path: `${copy.kind}.metadata` };
      const edits = [this.#remove, this.#replace, this.#vary, this.#add, this.#add, this.#empty];
      const edit = this.pick(isCareless ? [...edits, this.#spoil, this.#spoil, this.#spoil, this.#misspell] : edits);
      if (spots.length === 0) this.#add(top);
      else edit.call(this, this.pick(spots));
    }
    return copy;
  }

  #known(path: string): unknown {
    return structuredClone(this.pick(this.#values.get(path) ?? ['other']));
  }

  #remove({ parent, key }: Spot): void {
    if (Array.isArray(parent)) parent.splice(Number(key), 1);
    else delete parent[key];
  }

  #replace({ parent, key, path }: Spot): void {
    parent[key] = this.#known(path);
  }

  #vary({ parent, key }: Spot): void {
    const value = parent[key];
    if (Array.isArray(value)) value.reverse();
    else if (typeof value === 'number') parent[key] = value + 1;
    else if (typeof value === 'boolean') parent[key] = !value;
    else if (typeof value === 'string') parent[key] = /^[a-z]+$/.test(value) ? `${value}x` : value;
  }

  /** Puts another field or entry into a value, or beside it. */
  #add({ parent, key, path }: Spot): void {
    const [target, at] = isTree(parent[key]) ? [parent[key], path] : [parent, path.replace(/\[\]$|\.[^.]*$/, '')];
    if (Array.isArray(target)) {
      target.push(this.#known(`${at}[]`));
      return;
    }
    const below = [...this.#values.keys()].filter((each) => each.startsWith(`${at}.`));
    const names = below.map((each) => each.slice(at.length + 1)).filter((name) => /^\w+$/.test(name));
    const name = names.length > 0 ? this.pick(names) : undefined;
    if (name !== undefined) target[name] = this.#known(`${at}.${name}`);
  }

  #empty({ parent, key }: Spot): void {
    const value = parent[key];
    parent[key] = this.pick([null, Array.isArray(value) ? [] : isTree(value) ? {} : null]);
  }

  #spoil({ parent, key }: Spot): void {
    const alike = wrongValues.filter((value) => typeof value === typeof parent[key]);
    parent[key] = structuredClone(this.pick(this.pick([wrongValues, alike, alike])));
  }

  #misspell({ parent, key }: Spot): void {
    if (Array.isArray(parent)) return;
    parent[this.pick([key.slice(0, -1), key.toUpperCase(), `${key} `])] = this.pick([parent[key], null]);
    if (this.pick([true, false])) delete parent[key];
  }
}
