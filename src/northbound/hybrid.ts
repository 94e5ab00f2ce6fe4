/** The sets by which rows name the other side of the hybrid overlay. */
import type { Uuid } from '../ovsdb/index.ts';
import { groupName, type Northbound, uuidOf } from './rows.ts';

/** The ranges of all connected peers. The shared Subnet owns the set. */
export const peerRangesSetOf = (northbound: Northbound, subnet: string): Uuid =>
  uuidOf(northbound, 'Address_Set', `Subnet/${subnet}`, 'hybrid');

/** The key of the row with the addresses of a PodSet's pods on foreign nodes. */
export const foreignMembersKey = (number?: number): string => (number === undefined ? 'foreign' : `foreign/${number}`);

/** The name of that row. */
export const foreignMembersName = (northbound: Northbound, set: string, number?: number): string =>
  groupName(uuidOf(northbound, 'Address_Set', `PodSet/${set}`, foreignMembersKey(number)));
