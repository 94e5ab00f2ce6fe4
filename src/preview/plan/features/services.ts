/** What a plan changes about the ways to a pod's Services. */

import { closedDoors, closedDoorText } from '../../doors.ts';
import { type Change, type Effect, lose, type PlanFeature, without } from '../feature.ts';

export const servicesPlan: PlanFeature = { podEffects: doorEffects };

/** The node ports and load balancers that the pod's policies now close. */
function doorEffects({ before, after }: Change, key: string): readonly Effect[] {
  const closed = closedDoors(after, key).map(closedDoorText);
  const earlier = closed.length > 0 ? closedDoors(before, key).map(closedDoorText) : [];
  return without([...new Set(closed)], earlier).map(lose);
}
