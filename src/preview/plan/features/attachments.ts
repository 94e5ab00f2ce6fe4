/** What a plan changes about the interfaces of pods. */
import type { PlanFeature } from '../feature.ts';
import { interfaceChanges } from '../interface-changes.ts';

export const attachmentsPlan: PlanFeature = {
  podEffects: ({ before, after }, pod) => interfaceChanges(before.world, after.world, pod),
};
