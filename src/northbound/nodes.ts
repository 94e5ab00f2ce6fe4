/**
 * Rules for the pods of one node, without naming them. ovn-northd derives the address sets of all groups anew for each port that comes, and
 * each node's flows would list all pods of all nodes (docs/decisions/incremental-northd.md).
 */

import { nodePortName } from '../model/port-names.ts';
import type { Uuid } from '../ovsdb/index.ts';
import { type Northbound, uuidOf } from './rows.ts';

/** Matches on one node only: where that node's port in the Vpc's join network is (ovn-sb(5), Logical_Flow.match). */
export const onNode = (vpc: string, node: string): string => `is_chassis_resident("${nodePortName(vpc, node)}")`;

/** One port of each switch in an attached Vpc, the one at its router: an ACL in this group is on all of them. */
export const switchesOf = (northbound: Northbound, vpc: string): Uuid =>
  uuidOf(northbound, 'Port_Group', `Vpc/${vpc}`, 'switches');
