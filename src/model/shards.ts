/**
 * Numerous objects in a fixed number of shards. A derivation that reads all objects of a kind does so again after each change. One that reads
 * the shards repeats only the shard that changed.
 */
import { type Derivation, type Index, indexName, type Key, type World } from '../store/store.ts';
import type { Inputs } from './facts.ts';

/** About the square root of the number of Services in a large cluster. */
const SHARDS = 64;
const shards = Array.from({ length: SHARDS }, (_, shard) => String(shard));

function shardOf(key: Key): string {
  let hash = 0;
  for (let at = 0; at < key.length; at++) hash = (hash * 131 + key.charCodeAt(at)) % 65_521;
  return shards[hash % SHARDS]!;
}

const objectsOfShard = (group: Group) => indexName(`${group} by shard`);

const groups = {
  Service: { kind: 'Service' },
  Vpc: { kind: 'Vpc' },
  Namespace: { kind: 'Namespace' },
  'Subnet with an MTU': { kind: 'Subnet', has: ({ spec }: Inputs['Subnet']) => spec.mtu !== undefined },
} as const;

type Group = keyof typeof groups;

export const shardIndexes: readonly Index<Inputs>[] = Object.entries(groups).map(([name, group]) => ({
  name: objectsOfShard(name as Group),
  kind: group.kind,
  values: (facts, key) => ('has' in group && !group.has(facts) ? [] : [shardOf(key)]),
}));

/**
 * A derivation with a value for each shard. The value of a shard that has not changed is the same object as before.
 * @param compute gets the sorted keys of a shard's objects, and the key of the derivation
 */
export function byShard<I, V>(
  group: Group,
  name: string,
  compute: (world: World<I>, objects: readonly Key[], key: string) => V,
): Derivation<I, readonly V[]> {
  const index = objectsOfShard(group);
  const ofShard: Derivation<I, V, [key: string, shard: string]> = {
    name: `${name}OfShard`,
    compute: (world, key, shard) => compute(world, world.list(index, shard), key),
  };
  return { name, compute: (world, key) => shards.map((shard) => world.derive(ofShard, key, shard)) };
}

/** Values by Service, in one map for each shard. */
export type ByService<V> = readonly ReadonlyMap<Key, V>[];

/**
 * A derivation with a value for each Service.
 * @param compute gets the key of the derivation as its last argument, and returns `undefined` to leave a Service out
 */
export function byService<I, V>(
  name: string,
  compute: (world: World<I>, service: Key, key: string) => V | undefined,
): Derivation<I, ByService<V>> {
  return byShard('Service', name, (world: World<I>, services, key) => {
    const values = new Map<Key, V>();
    for (const service of services) {
      const value = compute(world, service, key);
      if (value !== undefined) values.set(service, value);
    }
    return values;
  });
}

/** The entries of all shards. */
export const entriesOf = <V>(all: ByService<V>): readonly (readonly [Key, V])[] => all.flatMap((shard) => [...shard]);

/** The members of the sets of all Services. */
export const membersOf = <T>(all: ByService<ReadonlySet<T>>): ReadonlySet<T> =>
  new Set(entriesOf(all).flatMap(([, members]) => [...members]));

/** The members that a Service has in one version of its set and lacks in another. Only the shards that differ are read. */
export function* membersOnlyIn<T>(one: ByService<ReadonlySet<T>>, other: ByService<ReadonlySet<T>>): Iterable<T> {
  for (const [shard, services] of one.entries()) {
    if (services === other[shard]) continue;
    for (const [key, members] of services) {
      const others = other[shard]?.get(key);
      if (others !== members) for (const member of members) if (!others?.has(member)) yield member;
    }
  }
}
