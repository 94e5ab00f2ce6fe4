/** CNI plugins that others have chained to ours. */
import { remark } from '../../model/verdict.ts';
import { local } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';

/** Says so if one of them serves hostPorts too. The agent does not remove it: only the plugin deletes its rules for the running pods. */
export const chainedPluginsHealth: NodeFeature = {
  *findings(world, node) {
    if (world.get('CniChain', local)?.mapsPorts)
      yield remark(
        `A chained CNI plugin on node ${node} forwards hostPorts, as the agent does, and their rules compete. Drain the node, then remove portmap from its 10-subnetes.conflist.`,
      );
  },
};
