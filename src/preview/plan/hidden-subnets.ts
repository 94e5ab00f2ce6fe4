/** Tells a team's view of a cluster from a cluster without Subnets. */
import type { Inputs } from '../../model/facts.ts';
import type { Derivation, World } from '../../store/store.ts';

const lacksSubnetsAndNodes: Derivation<Inputs, boolean> = {
  name: 'lacksSubnetsAndNodes',
  compute: (world) => world.all('Subnet').length === 0 && world.all('Node').length === 0,
};

/** A team sees neither Subnets nor Nodes. Every cluster has a Node, and files that stand for a cluster get one. */
export const hidesSubnets = (world: World<Inputs>): boolean => world.derive(lacksSubnetsAndNodes, '');
