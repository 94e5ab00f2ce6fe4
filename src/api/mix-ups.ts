/** Messages for a field that is written as a related kind has it. Each continues a sentence that begins with the field's path. */
import type { KindName } from './generated/kinds.ts';

const ranges =
  'is not a field of a Vpc, because its Subnets have the ranges: create a Subnet with spec.vpc and spec.cidrs';
const selector = 'is not a field of a Vpc, because its Subnets select the pods: move it into a Subnet';
const claimRanges =
  'is not a field here: remove it to get a range from the VpcClass, or write cidrs in an entry of subnets';

/** By kind and path, without the indexes of lists. */
const messages: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'Vpc spec.cidr': ranges,
    'Vpc spec.cidrs': ranges,
    'Vpc spec.namespaceSelector': selector,
    'Vpc spec.podSelector': selector,
    'Vpc spec.routes': 'is not a field of a Vpc: write staticRoutes',
    'Subnet spec.allowFrom': 'is not a field here: write isolation: {mode: Private, allowFrom: [{subnet: NAME}]}',
    'Subnet spec.egress':
      'must be an object: write for example {mode: Distributed} or {mode: Centralized, gateways: [NAME]}',
    'Subnet spec.isolation.allowFrom[]': 'must be an object: write {subnet: NAME} or {cidr: RANGE}',
    'VpcClaim spec.cidr': claimRanges,
    'VpcClaim spec.cidrs': claimRanges,
    'VpcClaim spec.staticRoutes': 'is not a field of a VpcClaim: write routes',
    'VpcClaim spec.subnets[].egress': 'is a single word in a VpcClaim: write for example egress: Gateway',
    'VpcClaim spec.subnets[].allowFrom[]': 'is a plain name in a VpcClaim: write for example allowFrom: [web]',
  }),
);

/** The message for a field that is unknown or has the wrong type, if that is a known mix-up. */
export const mixUpMessage = (kind: KindName, path: string): string | undefined =>
  messages.get(`${kind} ${path.replaceAll(/\[\d+\]/g, '[]')}`);
