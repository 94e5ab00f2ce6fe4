import type { ReadOnlyKind } from '../kind.ts';
import { northbound } from './northbound.ts';

/** The rate limits and marks of a Subnet's pods. They follow pods and QoSPolicies, and leave the Subnet's conditions alone. */
export const subnetLimits: ReadOnlyKind = { name: 'SubnetLimits', northbound };
