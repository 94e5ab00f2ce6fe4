/** Domain names in rules for egress: address sets of what DNS answers said, one for each name and family. */

import type { PolicyPort } from '../model/kubernetes/kubernetes.ts';
import { hasFeature } from '../model/role.ts';
import type { Family } from '../net/address.ts';
import { bothFamilies } from '../net/address.ts';
import type { Uuid } from '../ovsdb/index.ts';
import { ownEnd, portMatch } from './policy-matches.ts';
import type { PolicyView, TrafficMatch } from './policy-view.ts';
import { groupName, ipOf, type Northbound, uuidOf } from './rows.ts';

/** The set with the addresses of one family (`src/kinds/network-config/domain-names.ts`). */
export const domainNameSetOf = (northbound: Northbound, name: string, family: Family): Uuid =>
  uuidOf(northbound, 'Address_Set', 'NetworkConfig/default', `name/${name}/${family}`);

/** The set with the expired addresses of one family. */
export const expiredNameSetOf = (northbound: Northbound, name: string, family: Family): Uuid =>
  uuidOf(northbound, 'Address_Set', 'NetworkConfig/default', `expired/${name}/${family}`);

/**
 * The matches of a rule for the domain names among its peers: all connections to their addresses, and established ones to expired addresses. Its ports
 * are numbers: what is outside has no names for them.
 */
export function domainNameMatches(
  view: PolicyView,
  names: readonly string[],
  ports: readonly PolicyPort[],
): readonly TrafficMatch[] {
  if (names.length === 0 || !hasFeature(view.world, 'domainNames')) return [];
  const on = ports.length === 0 ? '' : ` && (${ports.map(portMatch).join(' || ')})`;
  return bothFamilies.flatMap((family) => {
    const ip = ipOf(family);
    const from = ownEnd(view, 'egress');
    const to = (setOf: typeof domainNameSetOf) =>
      `${ip}.dst == {${names.map((name) => `$${groupName(setOf(view.context, name, family))}`).join(', ')}}${on}`;
    // Not one match with `||`: ovn-controller would make flows for each pair of a pod and an address.
    return [
      { name: `names/${ip}`, match: `${from} && ${to(domainNameSetOf)}` },
      { name: `expired/${ip}`, match: `${from} && ct.est && ${to(expiredNameSetOf)}` },
    ];
  });
}
