/** NodeNames: what DNS answers told one node. Its addresses are in the rows of the NetworkConfig (`src/kinds/network-config/domain-names.ts`). */
import type { Kind } from '../kind.ts';

/** The kind. `operator/controller/names/names-progress.ts` writes its status. */
export const nodeNames: Kind = { name: 'NodeNames' };
