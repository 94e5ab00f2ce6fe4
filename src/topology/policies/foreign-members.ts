/** The pods on foreign nodes that policies select as peers. They have no ports, so OVN does not know their addresses. */
import type { Inputs } from '../../model/facts.ts';
import { hybridState, peerAt } from '../../model/hybrid/hybrid-overlay.ts';
import { addressedPodsOfNode } from '../../model/indexes.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import type { Derivation } from '../../store/store.ts';
import { isOn, setsOfPod } from './pod-set-members.ts';

/** Names a set, or those of its pods whose named port has a number. */
export const membersKey = (set: string, number?: number): string => (number === undefined ? set : `${set}/${number}`);

type Member = readonly [members: string, address: string];

/** A kubelet can write any address into a pod's status. Only those of its node's range count. */
const membersOnNode: Derivation<Inputs, readonly Member[]> = {
  name: 'foreignMembersOnNode',
  compute: (world, node) =>
    world.list(addressedPodsOfNode, node).flatMap((key) => {
      const address = world.get('Pod', key)?.ipv4 ?? '';
      if (peerAt(world, address)?.name !== node) return [];
      const sets = world.derive(setsOfPod, key).filter((each) => isOn(each));
      return sets.map(({ set, number }): Member => [membersKey(set, number), address]);
    }),
};

const allMembers: Derivation<Inputs, ReadonlyMap<string, readonly string[]>> = {
  name: 'allForeignMembers',
  compute(world) {
    const all = new Map<string, string[]>();
    for (const { name } of world.derive(hybridState, '')?.peers ?? [])
      for (const [members, address] of world.derive(membersOnNode, name))
        getOrCreate(all, members, () => []).push(address);
    return all;
  },
};

/** The addresses of a set's pods on connected foreign nodes, by {@link membersKey}. */
export const foreignMembers: Derivation<Inputs, readonly string[]> = {
  name: 'foreignMembers',
  compute: (world, members) => world.derive(allMembers, '').get(members) ?? [],
};
