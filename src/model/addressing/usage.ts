/** The use of a Subnet's addresses with that of its pools. */
import type { UsageFacts } from '../facts.ts';

/** The use of one pool of a Subnet. */
export interface PoolUsage extends UsageFacts {
  readonly name: string;
}

/** The use of a Subnet: of the addresses without a pool, and of each pool. It is what `Usage` in the store holds. */
export interface SubnetUsage extends UsageFacts {
  readonly pools?: readonly PoolUsage[];
}
