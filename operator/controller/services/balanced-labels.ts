/** Labels the Services whose EndpointSlices agents do not need, and takes the label off all others. */
import { balancedLabel } from '../../../src/api/group.ts';
import type { Inputs } from '../../../src/model/facts.ts';
import type { World } from '../../../src/store/store.ts';
import { isLabelled, needsLabel } from '../../../src/topology/services/balanced-by-ovn.ts';
import { patchAt, Stage, type StageContext } from '../stage.ts';

const labelling = (isWanted: boolean) => ({ metadata: { labels: { [balancedLabel]: isWanted ? 'true' : null } } });

/** The stage. */
export const balancedLabels = (context: StageContext): Stage =>
  new Stage('labels of Services', context)
    .add<boolean | undefined>({
      kind: 'Service',
      ask(world, key) {
        const service = world.get('Service', key);
        const isWanted = needsLabel(world, key);
        return service && isLabelled(service) !== isWanted ? isWanted : undefined;
      },
      calls: (isWanted) => isWanted !== undefined,
      // Labels pass with a write of the status, so the controller needs no right to change a Service's spec.
      act: (key, isWanted) => patchAt(context, 'Service', key, labelling(isWanted === true), 'status'),
    })
    .add<boolean>({
      kind: 'EndpointSlice',
      ask: isWronglyHidden,
      calls: (isWrong) => isWrong,
      act: (key) => patchAt(context, 'EndpointSlice', key, labelling(false)),
    });

/** Kubernetes takes the label off too, but not once the Service has lost its selector. */
function isWronglyHidden(world: World<Inputs>, key: string): boolean {
  const slice = world.get('EndpointSlice', key);
  if (slice?.hidden !== 'labelled') return false;
  const service = world.get('Service', slice.service);
  return service !== undefined && !isLabelled(service);
}
