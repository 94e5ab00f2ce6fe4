/** The pods that leave through Gateways in OVN's matches: the router policies of several kinds are about them. */

import { REPLY_MARK } from '../kernel/reply-flows.ts';
import type { Inputs } from '../model/facts.ts';
import type { Family } from '../net/address.ts';
import { formatCidr, parseCidr } from '../net/cidr.ts';
import type { Uuid } from '../ovsdb/index.ts';
import type { AnswerPort } from '../topology/services/gateway-endpoints.ts';
import { routerPortName } from './names.ts';
import { answeringPodsOf, groupName, ipOf, type Northbound, uuidOf } from './rows.ts';

/** The ports of the pods that leave through an Egress. */
export const egressGroupOf = (northbound: Northbound, egress: string): Uuid =>
  uuidOf(northbound, 'Port_Group', `Egress/${egress}`);

/** The traffic of an Egress in one family, as matches. */
export interface EgressTraffic {
  readonly out: string;
  /** Its answers, if they keep the pods' addresses. */
  readonly back: string;
}

/** The traffic of a family; `undefined` when the Egress is not about this family. */
export function egressTraffic(
  context: Northbound,
  { meta, spec }: Inputs['Egress'],
  family: Family,
): EgressTraffic | undefined {
  const ip = ipOf(family);
  const pods = `$${groupName(egressGroupOf(context, meta.name))}_${ip}`;
  if (!spec.destinations) return { out: `${ip}.src == ${pods}`, back: `${ip}.dst == ${pods}` };
  const own = destinationsOf(spec, family);
  if (own.length === 0) return undefined;
  const networks = `{${own.join(', ')}}`;
  return {
    out: `${ip}.src == ${pods} && ${ip}.dst == ${networks}`,
    back: `${ip}.dst == ${pods} && ${ip}.src == ${networks}`,
  };
}

/** The destinations of a family, in canonical form. */
export const destinationsOf = ({ destinations = [] }: Inputs['Egress']['spec'], family: Family): readonly string[] =>
  destinations
    .flatMap((text) => parseCidr(text) ?? [])
    .filter((cidr) => cidr.family === family)
    .map(formatCidr);

/** What the endpoints of a Gateway's Services send from a port on which they serve. */
export const answersOf = (
  context: Northbound,
  gateway: string,
  { protocol, port }: AnswerPort,
  family: Family,
): string =>
  `${ipOf(family)}.src == $${groupName(answeringPodsOf(context, gateway, protocol, port))}_${ipOf(family)} && ${protocol.toLowerCase()}.src == ${port}`;

/** What the pods of a Subnet forward from some networks. Routes can overlap, so a source alone does not tell the Subnet. */
export const forwardedFrom = (subnet: string, family: Family, networks: readonly string[]): string =>
  `inport == "${routerPortName(subnet)}" && ${ipOf(family)}.src == {${networks.join(', ')}}`;

/** What to add to a match, so that it is about these destinations only; `undefined` means all. */
export const towards = (family: Family, networks: readonly string[] | undefined): string =>
  networks ? ` && ${ipOf(family)}.dst == {${networks.join(', ')}}` : '';

/** The replies that an agent has marked, because their connection came through the pod's node. */
export const repliesToNode = (family: Family): string => `${ipOf(family)} && pkt.mark == ${REPLY_MARK}`;
