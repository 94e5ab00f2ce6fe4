/** Gives each node its number on the service links. */
import { nodeNumbers, storedNodeNumber } from '../../../src/topology/node-links/service-links.ts';
import { patchAt, Stage, type StageContext } from '../stage.ts';

/** The stage. */
export const serviceLinkNumbersStage = (context: StageContext): Stage =>
  new Stage('Services for nodes', context).add<number | undefined>({
    kind: 'NodeNetwork',
    ask(world, node) {
      const number = world.derive(nodeNumbers, '').get(node);
      return number === world.derive(storedNodeNumber, node) ? undefined : number;
    },
    calls: (number) => number !== undefined,
    act: (node, serviceLink) => patchAt(context, 'NodeNetwork', node, { status: { serviceLink } }, 'status'),
  });
