/** The label with which a namespace keeps its pods out of the default Subnet, whatever the order in which objects are created. */

import { defaultSubnetLabel } from '../../api/group.ts';
import type { Inputs } from '../../model/facts.ts';
import type { Derivation } from '../../store/store.ts';

/** Whether the pods of a namespace may not use a default Subnet. Every value but `allowed` counts as `never`, so a typo does not weaken isolation. */
export const refusesDefaultSubnet: Derivation<Inputs, boolean, [namespace: string]> = {
  name: 'refusesDefaultSubnet',
  compute(world, namespace) {
    const value = world.get('Namespace', namespace)?.labels[defaultSubnetLabel];
    return value !== undefined && value !== 'allowed';
  },
};
