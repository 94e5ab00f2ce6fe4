/** Tells the admin in `subnetes status` which requests of memory the cluster has outgrown. */
import type { NetworkConfig, Subnet, Vpc } from '../../../src/api/index.ts';
import { getOrCreate } from '../../../src/store/get-or-create.ts';
import { ovnVersionIn, withoutDigest } from '../../install/ovn-versions.ts';
import { numberOf } from '../../install/requests.ts';
import type { Api } from '../cluster/api.ts';
import { marked } from '../report.ts';

/** What memory grows with. `balancers` counts each Service once for each Subnet that has it. */
type Size = Readonly<Record<'ips' | 'subnets' | 'balancers', number>>;

interface Need extends Partial<Size> {
  /** MiB in an empty cluster; the other fields are MiB for one more. */
  readonly base: number;
  /** With the routed shortcut, replaces `ips` in Subnets without a local pod. Three of a remote pod's seven flows remain there. */
  readonly routedIps?: number;
  readonly setting: string;
  /** It holds only the Vpcs that its node is connected to. */
  readonly isOnNodes?: true;
}

const vswitchd = { base: 25, ips: 0.01, routedIps: 0.0043, subnets: 0.46, balancers: 0.0017, isOnNodes: true } as const;
const southbound = { base: 70, ips: 0.042 } as const;

/** By workload and container. docs/operate/production.md has the measurements. */
const needs: Readonly<Record<string, Need>> = {
  'controller/controller': { setting: 'controller.resources', base: 100, ips: 0.012 },
  'agent/agent': { setting: 'agent.resources', base: 75, subnets: 0.1 },
  'ovn-controller/ovn-controller': {
    setting: 'ovn.resources.controller',
    base: 30,
    ips: 0.02,
    subnets: 0.48,
    balancers: 0.0023,
    isOnNodes: true,
  },
  'openvswitch/ovs-vswitchd': { setting: 'ovn.resources.vswitchd', ...vswitchd },
  'openvswitch-dpdk/ovs-vswitchd': { setting: 'dpdk.resources', ...vswitchd },
  'ovn-central/northbound': { setting: 'ovn.resources.northbound', base: 70, ips: 0.007 },
  'ovn-central/southbound': { setting: 'ovn.resources.southbound', ...southbound },
  'ovn-central/relay': { setting: 'ovn.resources.relay', ...southbound },
  'ovn-central/northd': { setting: 'ovn.resources.northd', base: 70, ips: 0.042 },
};

/** A Deployment or DaemonSet, as far as it is read. */
export interface Requester {
  readonly metadata: { readonly name: string };
  readonly spec?: {
    readonly template?: {
      readonly spec?: {
        readonly containers?: readonly {
          readonly name: string;
          readonly image?: string;
          readonly resources?: { readonly requests?: { readonly memory?: string } };
        }[];
      };
    };
  };
}

export interface Census {
  readonly config?: NetworkConfig | undefined;
  readonly vpcs: readonly Vpc[];
  readonly subnets: readonly Subnet[];
  readonly ipsBySubnet: ReadonlyMap<string, number>;
  readonly services: number;
}

export interface OutgrownRequest {
  /** The path in a values file. */
  readonly setting: string;
  readonly requestedMiB: number;
  readonly estimatedMiB: number;
  /** With room to grow. */
  readonly advisedMiB: number;
}

/** Every node has the attached Vpcs, and some node the largest private one too. */
function sizesOf({ vpcs, subnets, ipsBySubnet, services }: Census): { readonly all: Size; readonly node: Size } {
  const attached = new Set(vpcs.filter(({ spec }) => spec?.nodeAttachment).map(({ metadata }) => metadata.name));
  const [all, shared] = [
    { ips: 0, subnets: 0 },
    { ips: 0, subnets: 0 },
  ];
  const ofPrivate = new Map<string, typeof all>();
  for (const {
    metadata,
    spec: { vpc = '' },
  } of subnets) {
    const own = attached.has(vpc) ? shared : getOrCreate(ofPrivate, vpc, () => ({ ips: 0, subnets: 0 }));
    for (const size of [all, own]) {
      size.ips += ipsBySubnet.get(metadata.name) ?? 0;
      size.subnets += 1;
    }
  }
  const [largest = { ips: 0, subnets: 0 }] = [...ofPrivate.values()].sort((a, b) => b.ips - a.ips);
  const node = { ips: shared.ips + largest.ips, subnets: shared.subnets + largest.subnets };
  // Services are taken to be where the IPs are.
  const balancers = (services * (shared.ips * shared.subnets + largest.ips * largest.subnets)) / Math.max(1, all.ips);
  return { all: { ...all, balancers }, node: { ...node, balancers } };
}

/** The estimate assumes that a node has pods in at most this many Subnets. */
const OWN_SUBNETS = 50;
/** With the routed shortcut, the share of a Subnet's flows that remains on a node without its pods. */
const ROUTED_SHARE = 0.25;

function hasRoutedShortcut(workloads: readonly Requester[], { config }: Census): boolean {
  const containers = workloads.flatMap(({ spec }) => spec?.template?.spec?.containers ?? []);
  const image = containers.find(({ name }) => name === 'ovn-controller')?.image ?? '';
  return ovnVersionIn(withoutDigest(image)) === '-26.03' && config?.spec?.routedShortcut !== 'Disabled';
}

function withRoutedShortcut(size: Size): Size {
  return {
    ips: size.ips,
    subnets: OWN_SUBNETS + (size.subnets - OWN_SUBNETS) * ROUTED_SHARE,
    balancers: (size.balancers * OWN_SUBNETS) / size.subnets,
  };
}

/** The containers that probably use more memory than they request. One that requests none is left alone. */
export function outgrownRequests(workloads: readonly Requester[], census: Census): readonly OutgrownRequest[] {
  const { all, node: connected } = sizesOf(census);
  const isRouted = hasRoutedShortcut(workloads, census) && connected.subnets > OWN_SUBNETS;
  const node = isRouted ? withRoutedShortcut(connected) : connected;
  return workloads.flatMap(({ metadata, spec }) =>
    (spec?.template?.spec?.containers ?? []).flatMap(({ name, resources }) => {
      const need = needs[`${metadata.name}/${name}`];
      const bytes = numberOf(resources?.requests?.memory ?? 0);
      if (!need || !bytes) return [];
      const requestedMiB = Math.round(bytes / 2 ** 20);
      const size = need.isOnNodes ? node : all;
      const { base, ips = 0, routedIps = ips, subnets = 0, balancers = 0, setting } = need;
      const routedShare = isRouted ? 1 - OWN_SUBNETS / connected.subnets : 0;
      const perIp = ips + (routedIps - ips) * routedShare;
      const estimatedMiB = Math.round(base + perIp * size.ips + subnets * size.subnets + balancers * size.balancers);
      if (estimatedMiB <= requestedMiB) return [];
      const advisedMiB = Math.ceil((estimatedMiB * 1.25) / 50) * 50;
      return [{ setting: `${setting}.requests.memory`, requestedMiB, estimatedMiB, advisedMiB }];
    }),
  );
}

/** A warning, and a line for each setting. */
export function outgrownLines(requests: readonly OutgrownRequest[]): readonly string[] {
  if (requests.length === 0) return [];
  return [
    marked(
      'warning',
      'the cluster has outgrown its requests of memory: set these values with "subnetes install -f FILE" or Helm',
    ),
    ...requests.map(
      ({ setting, advisedMiB, requestedMiB, estimatedMiB }) =>
        `    ${setting}: ${advisedMiB}Mi (now ${requestedMiB}Mi, for an estimated use of ${estimatedMiB}Mi)`,
    ),
  ];
}

/** Counts without listing them. */
export async function countServices(api: Api): Promise<number> {
  const { items, metadata } = await api.read<{ items: unknown[]; metadata: { remainingItemCount?: number } }>(
    '/api/v1/services?limit=1',
  );
  return items.length + (metadata.remainingItemCount ?? 0);
}
