// The recorded logs in other batches, and on each node. SEED chooses others.
import { describeReplays } from '../../../walk/replay/recorded.ts';

const first = Number(process.env.SEED ?? 2);

describeReplays([first, first + 1, first + 2], 6);
