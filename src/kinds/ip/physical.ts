/** The place of a pod among those of its External Subnet: the Vpc's router keeps traffic to them inside. */

import { isPhysical } from '../../model/addressing/physical.ts';
import type { Inputs } from '../../model/facts.ts';
import { physicalPodsOf } from '../../northbound/pod-switch.ts';
import { type Northbound, uuidOf } from '../../northbound/rows.ts';
import type { Contribution } from '../../reconcile/output.ts';
import type { World } from '../../store/store.ts';

/** The contribution of one IP; none in other Subnets. */
export function physicalPods(
  context: Northbound,
  world: World<Inputs>,
  key: string,
  subnet: string,
): readonly Contribution[] {
  if (!isPhysical(world.get('Subnet', subnet))) return [];
  const element = uuidOf(context, 'Logical_Switch_Port', `IP/${key}`);
  return [{ table: 'Port_Group', row: physicalPodsOf(context, subnet), column: 'ports', element }];
}
