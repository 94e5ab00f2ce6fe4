/** IP multicast in a Vpc: flooded in the sender's Subnet, or sent to the pods of the whole Vpc that joined its group (`Vpc.spec.multicast`). */
import type { Inputs } from '../../model/facts.ts';
import type { Derivation } from '../../store/store.ts';

/** Whether multicast goes to members only, across the Subnets of a Vpc. */
export const isMulticastJoined: Derivation<Inputs, boolean> = {
  name: 'isMulticastJoined',
  compute: (world, vpc) => world.get('Vpc', vpc)?.spec.multicast === 'Joined',
};
