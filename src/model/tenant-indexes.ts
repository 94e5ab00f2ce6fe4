/** Indexes that find the few Vpcs or Subnets of interest. A derivation that read all of them would run again for each new tenant. */
import { canonicalCidrs, parseCidrs } from '../net/cidr.ts';
import { type Index, indexName } from '../store/store.ts';
import type { Inputs } from './facts.ts';

const vpcTraits = {
  nodeAttachment: ({ spec }) => spec.nodeAttachment !== undefined,
  ownRoutes: ({ spec }) => spec.staticRoutes !== undefined || spec.policyRoutes !== undefined,
  sharedServices: ({ spec }) => spec.sharedServices !== undefined || spec.sharedServiceSelectors !== undefined,
  offeredServices: ({ offered }) => Boolean(offered?.length),
  serviceLink: ({ serviceLink }) => serviceLink !== undefined,
  nodeGateways: ({ nodeGateways }) => Boolean(nodeGateways?.length),
} satisfies Record<string, (vpc: Inputs['Vpc']) => boolean>;

/** The Vpcs that have something in their spec or status. */
export const vpcsWith = indexName<[trait: keyof typeof vpcTraits]>('Vpc by trait');
/** Vpcs by `status.link`. */
export const vpcsByLink = indexName('Vpc by link');
/** The Subnets of type External, and those with `default: true`. */
export const subnetsThatAre = indexName<[trait: 'External' | 'default']>('Subnet by trait');
/** Subnets by each of their ranges, in canonical text. */
export const subnetsByRange = indexName('Subnet by range');
/** Subnets by the sizes of their ranges, such as `ipv4/24`. */
export const subnetsByPrefixLength = indexName('Subnet by prefix length');
/** The floating addresses that lead into any Vpc according to their status, under the empty text. */
export const leadingFloatingIPs = indexName('floating IP with a Vpc');

export const tenantIndexes: readonly Index<Inputs>[] = [
  {
    name: vpcsWith,
    kind: 'Vpc',
    values: (vpc: Inputs['Vpc']) => Object.entries(vpcTraits).flatMap(([trait, has]) => (has(vpc) ? trait : [])),
  },
  { name: vpcsByLink, kind: 'Vpc', values: ({ link }: Inputs['Vpc']) => (link === undefined ? [] : [String(link)]) },
  {
    name: subnetsThatAre,
    kind: 'Subnet',
    values: ({ spec }: Inputs['Subnet']) => [
      ...(spec.type === 'External' ? ['External'] : []),
      ...(spec.default ? ['default'] : []),
    ],
  },
  { name: subnetsByRange, kind: 'Subnet', values: ({ spec }: Inputs['Subnet']) => canonicalCidrs(spec.cidrs) },
  {
    name: subnetsByPrefixLength,
    kind: 'Subnet',
    values: ({ spec }: Inputs['Subnet']) => parseCidrs(spec.cidrs).map(({ family, prefix }) => `${family}/${prefix}`),
  },
  {
    name: leadingFloatingIPs,
    kind: 'IP',
    values: ({ leadsInto }: Inputs['IP']) => (leadsInto === undefined ? [] : ['']),
  },
];
