/** What routers begin and cease to hear after a plan. */

import { type PrefixChange, prefixChanges, prefixSentences } from '../../bgp.ts';
import type { PlanFeature } from '../feature.ts';

/** The field is absent if they hear the same as before. */
export const bgpPlan: PlanFeature<{ readonly prefixes?: readonly PrefixChange[] }> = {
  fields({ before, after }) {
    const prefixes = prefixChanges(before.world, after.world);
    return prefixes.length > 0 ? { prefixes } : {};
  },
  section: ({ prefixes = [] }) => ({
    title: 'BGP',
    losses: prefixSentences(prefixes, 'withdrawn'),
    gains: prefixSentences(prefixes, 'announced'),
  }),
};
