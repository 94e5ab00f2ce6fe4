import type { ReadOnlyKind } from '../kind.ts';
import { northbound } from './northbound.ts';

/** The way of each node to its own pods in an attached Vpc. It is not the Vpc's, because it must follow the nodes while an edit of the Vpc is refused. */
export const nodeAccess: ReadOnlyKind = { name: 'NodeAccess', northbound };
