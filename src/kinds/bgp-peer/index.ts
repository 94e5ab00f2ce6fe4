/** BGPPeer: sessions between nodes and routers. Each agent drives the speaker of its node. */
import type { Kind } from '../kind.ts';
import { northbound } from './northbound.ts';
import { report } from './report.ts';

/** The kind. */
export const bgpPeer: Kind = { name: 'BGPPeer', northbound, report };
