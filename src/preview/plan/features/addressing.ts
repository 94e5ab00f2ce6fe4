/** What a plan changes about the Subnet of pods, and about the ranges that they reach. */

import { isWithin } from '../../../net/cidr.ts';
import { gain, lose, type PlanFeature, without } from '../feature.ts';

export const addressingPlan: PlanFeature = {
  *networkEffects(was, is) {
    // A range that has grown is still reached.
    const lost = without(was.reaches, is.reaches).filter((text) => !is.reaches.some((wider) => isWithin(text, wider)));
    const found = without(is.reaches, was.reaches);
    if (was.subnet !== is.subnet) yield gain(`move to Subnet ${is.subnet} of Vpc ${is.vpc}`);
    if (lost.length > 0) yield { ...lose(`can no longer reach ${lost.join(', ')}`), ranges: lost };
    if (found.length > 0) yield { ...gain(`can reach ${found.join(', ')}`), ranges: found };
  },
};
