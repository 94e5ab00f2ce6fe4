/** What a plan changes about VpcClaims and their parts. */

import { partActions } from '../../vpc-claims.ts';
import { ready } from '../comparison.ts';
import type { Change, PlanFeature } from '../feature.ts';

/** What a VpcClaim that is Ready would have to say, for example that running pods stay outside of it. */
const claimNotes = ({ before, after }: Change): readonly string[] =>
  after.world.all('VpcClaim').flatMap((key) => {
    const id = `VpcClaim/${key}`;
    const { status, message } = ready(after, id) ?? {};
    return status === 'True' && message && message !== ready(before, id)?.message ? [`${id}: ${message}`] : [];
  });

export const selfServicePlan: PlanFeature = {
  notes: claimNotes,
  actions: ({ before, after }) => partActions(before.world, after.world),
};
