/** The names of the nodes' chassis. Agents report them, and rows of OVN that name a chassis must be unique. */
import type { Inputs } from '../../model/facts.ts';
import type { Derivation } from '../../store/store.ts';

/**
 * What a node's agent reports, unless that is the chassis of the Node with that name. A derivation of its own, so that other changes of a
 * NodeNetwork concern no pod.
 */
export const reportedChassis: Derivation<Inputs, string | undefined> = {
  name: 'reportedChassis',
  compute(world, node) {
    const name = world.get('NodeNetwork', node)?.chassis;
    if (name === undefined || name === node || !world.get('Node', name)) return name;
    return world.get('NodeNetwork', name)?.chassis === name ? undefined : name;
  },
};
