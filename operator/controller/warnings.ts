/** Events about what no condition of ours can say. */

import type { News } from '../../src/kinds/kind.ts';
import type { EventRecorder } from '../../src/kube/events.ts';
import { apiVersionOf } from '../../src/kube/resource.ts';
import type { Inputs } from '../../src/model/facts.ts';
import type { Meta } from '../../src/model/meta.ts';
import { tooLargeMessage } from '../../src/model/policies/policy-size.ts';
import { sources } from '../../src/model/sources.ts';
import type { StageContext } from './stage.ts';
import { Stage } from './stage.ts';

/** Records a warning about an object. */
export function warnAbout(
  events: EventRecorder,
  kind: 'NetworkConfig' | 'Pod' | 'NetworkPolicy' | 'VpcClaim',
  { name, namespace, uid }: Meta,
  news: News,
): void {
  const regarding = {
    apiVersion: apiVersionOf(sources[kind].type),
    kind,
    name,
    namespace: namespace || undefined,
    uid,
  };
  events.record({ regarding, type: 'Warning', action: 'Reconcile', ...news });
}

/** The stage that tells the owner of a NetworkPolicy that it is too large. */
export const oversizePoliciesStage = (context: StageContext, events: EventRecorder): Stage =>
  new Stage('oversize policies', context).add<Inputs['NetworkPolicy'] | undefined>({
    kind: 'NetworkPolicy',
    ask: (world, key) => world.get('NetworkPolicy', key),
    calls: (policy) => policy?.oversize !== undefined,
    async act(_, policy) {
      if (policy?.oversize)
        warnAbout(events, 'NetworkPolicy', policy.meta, { reason: 'TooLarge', note: tooLargeMessage(policy.oversize) });
    },
  });
