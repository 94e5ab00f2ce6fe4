/** NodeFlows: the first packets that one node saw, while somebody watches flows. It has no rows. */
import type { Kind } from '../kind.ts';

/** The kind. `operator/controller/flows` creates its objects, and agents write their status. */
export const nodeFlows: Kind = { name: 'NodeFlows' };
