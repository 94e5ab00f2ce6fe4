/** The MirrorSessions that begin to copy the packets of pods. */
import { gain, type PlanFeature, without } from '../feature.ts';

export const mirrorsPlan: PlanFeature = {
  *networkEffects(was, is) {
    const mirrors = without(is.mirrors, was.mirrors);
    if (mirrors.length > 0) yield gain(`are mirrored by MirrorSession ${mirrors.join(', ')}`);
  },
};
