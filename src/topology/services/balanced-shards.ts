/** Gathers something from all Services of type LoadBalancer, of which a cluster may have thousands. */
import type { Inputs } from '../../model/facts.ts';
import { balancedShards, serviceShards } from '../../model/indexes.ts';
import type { Derivation, World } from '../../store/store.ts';

/**
 * A function that joins what `each` says of each such Service, in no useful order. The Services are in shards, so that a change of one asks
 * only those of its shard again.
 */
export function ofBalancedServices<T, Parts extends readonly string[] = []>(
  name: string,
  each: (world: World<Inputs>, key: string, ...parts: Parts) => readonly T[],
): (world: World<Inputs>, ...parts: Parts) => readonly T[] {
  const ofShard: Derivation<Inputs, readonly T[], [shard: string, ...parts: Parts]> = {
    name,
    compute: (world, shard, ...parts) => world.list(balancedShards, shard).flatMap((key) => each(world, key, ...parts)),
  };
  return (world, ...parts) => {
    const used = serviceShards.filter((shard) => world.count(balancedShards, shard) > 0);
    return ([] as T[]).concat(...used.map((shard) => world.derive(ofShard, shard, ...parts)));
  };
}
