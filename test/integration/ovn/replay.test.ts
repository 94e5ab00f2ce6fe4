// The incremental processing of ovn-northd and ovn-controller, on the logs of random walks.
import { describeReplays } from '../../walk/replay/recorded.ts';

describeReplays([1], 3);
