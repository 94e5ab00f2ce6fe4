/** The QoSPolicies that begin and cease to limit pods. */
import { gain, type PlanFeature, without } from '../feature.ts';

export const qosPlan: PlanFeature = {
  *networkEffects(was, is) {
    const limits = without(is.limits, was.limits);
    if (limits.length > 0) yield gain(`are limited by QoSPolicy ${limits.join(', ')}`);
    const unlimited = without(was.limits, is.limits);
    if (unlimited.length > 0) yield gain(`are no longer limited by QoSPolicy ${unlimited.join(', ')}`);
  },
};
