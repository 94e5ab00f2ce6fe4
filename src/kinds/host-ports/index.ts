import type { ReadOnlyKind } from '../kind.ts';
import { northbound } from './northbound.ts';

/** The host ports of a pod, for the other pods of its Vpc. */
export const hostPorts: ReadOnlyKind = { name: 'HostPorts', northbound };
