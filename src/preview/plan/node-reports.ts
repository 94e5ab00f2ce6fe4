/** Conditions that follow from what the agents of nodes report. Files have no such reports. */
import { hasTrait } from '../../api/reason-lookup.ts';
import { selectsNoNode } from '../lint/serving.ts';
import type { Simulation } from '../simulation.ts';

/** Whether an object has a reason only because no agent has reported. A selector that matches none of the given Nodes is a real mistake. */
export function dependsOnUnknownNodes({ world }: Simulation, id: string, reason: string): boolean {
  if (!hasTrait(reason, 'fromNodes')) return false;
  if (world.all('NodeNetwork').some((name) => world.get('NodeNetwork', name)!.chassis !== undefined)) return false;
  const [kind, name = ''] = id.split('/');
  return kind !== 'Gateway' || !selectsNoNode(world, name);
}
