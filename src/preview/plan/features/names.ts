/** Whether pods can resolve names after a plan. */
import { gain, lose, type PlanFeature } from '../feature.ts';

export const namesPlan: PlanFeature = {
  *networkEffects(was, is) {
    if (was.withoutNames === undefined && is.withoutNames !== undefined)
      yield lose(`no longer resolve names: ${is.withoutNames}`);
    if (was.withoutNames !== undefined && is.withoutNames === undefined) yield gain('can resolve names');
  },
};
