/** The data of the topology page: how pods get out of their Vpcs, and what is wrong. Read from the objects and their conditions. */

import {
  type Condition,
  type Egress,
  findCondition,
  type Gateway,
  hasEndedAsPlanned,
  type InspectionHop,
  type IP,
  type Subnet,
  type Vpc,
  type VpcPeering,
} from '../../api/index.ts';
import { hasTrait, reasonEntry, severityOf } from '../../api/reason-lookup.ts';
import { allKinds } from '../../kinds/index.ts';
import type { StoredObject } from '../../manifests/complete.ts';
import { ipOfPod } from '../../model/addressing/pod-ip.ts';
import { type Inputs, keyOf } from '../../model/facts.ts';
import { hybridState } from '../../model/hybrid/hybrid-overlay.ts';
import { isForeign } from '../../model/hybrid/own-nodes.ts';
import { ipsByTarget, targetKey } from '../../model/indexes.ts';
import { formatAddress } from '../../net/address.ts';
import { formatCidr, parseCidr } from '../../net/cidr.ts';
import { peerEntry, prefixSentences } from '../../preview/bgp.ts';
import type { Plan, PodChange } from '../../preview/plan/plan.ts';
import type { Simulation } from '../../preview/simulation.ts';
import { addressesOf, missingFamilies } from '../../topology/addressing/ip.ts';
import { subnetNetwork } from '../../topology/addressing/subnets.ts';
import { decidedAnnouncements } from '../../topology/bgp/announcements.ts';
import { egressWay } from '../../topology/egress/egress-gateways.ts';
import { type EgressPath, egressOfInterface, egressOfSubnet } from '../../topology/egress/egress-paths.ts';
import { floatingWay } from '../../topology/egress/floating-addresses.ts';
import { providerNodes } from '../../topology/egress/provider-networks.ts';
import { peering, peersOf } from '../../topology/peerings/peerings.ts';
import { agreedPeering } from '../../topology/services/remote-peerings.ts';
import { addressReport } from '../address-report.ts';
import { clusterBehind } from '../clusters.ts';
import type {
  BGPPeerEntry,
  EgressEntry,
  FloatingEntry,
  OtherEntry,
  PeeringEntry,
  PlanChange,
  PlanOverlay,
  PodEntry,
  Problem,
  SubnetEntry,
  Topology,
  TraceOverlay,
  WorkloadEntry,
} from './topology-data.ts';

type Cluster = Pick<Simulation, 'world' | 'objects'>;

/** Whether the objects are only a part of a cluster: every cluster has Nodes. */
const isPartial = ({ world }: Cluster): boolean => world.all('Node').length === 0;

/** Builds the data. `at` is the present time. */
export function topology(cluster: Cluster, name: string, at: Date): Topology {
  const partial = isPartial(cluster);
  const problemOf = (object: StoredObject | undefined) => problemIn(object, partial);
  const all = <T extends StoredObject>(kind: string): readonly T[] =>
    [...cluster.objects.values()].filter((object): object is T => object.kind === kind);
  const used = new Map(addressReport(cluster.world).ranges.map((range) => [`${range.subnet} ${range.range}`, range]));
  const peers = cluster.world.all('BGPPeer').map((peer) => bgpPeerEntry(cluster.world, peer));
  const hybridOverlay = cluster.world.derive(hybridState, '');
  return {
    schema: 1,
    cluster: name,
    at: at.toISOString(),
    nodes: cluster.world.all('Node').map((node) => {
      const facts = cluster.world.get('Node', node);
      const network = cluster.objects.get(`NodeNetwork/${node}`);
      const rest = cluster.world.derive(isForeign, node) ? { foreign: true as const } : problemOf(network);
      return { name: node, addresses: facts?.addresses ?? [], ready: facts?.ready === true, ...rest };
    }),
    providerNetworks: all('ProviderNetwork').map((object) => ({
      name: object.metadata.name,
      nodes: cluster.world
        .derive(providerNodes, object.metadata.name)
        .map(({ node, state }) => ({ name: node, state: state ?? 'Pending' })),
      ...problemOf(object),
    })),
    vpcs: all('Vpc').map((object) => {
      const { status } = object as unknown as Vpc;
      const { name } = object.metadata;
      const peers = cluster.world.derive(peersOf, name).map(({ vpc }) => vpc);
      return { name, attachedNodes: status?.attachedNodes ?? 0, peers, ...problemOf(object) };
    }),
    gateways: all('Gateway').map((object) => {
      const { spec, status } = object as unknown as Gateway;
      return {
        name: object.metadata.name,
        vpc: spec.vpc,
        subnet: spec.external.subnet,
        priority: spec.priority,
        replicas: spec.placement?.replicas ?? 1,
        addresses: status?.addresses ?? [],
        nodes: status?.nodes ?? [],
        ...problemOf(object),
      };
    }),
    subnets: all('Subnet').map((object) => ({ ...subnetEntry(cluster.world, object, used), ...problemOf(object) })),
    workloads: workloads(cluster),
    peerings: all('VpcPeering').map((object) => ({ ...peeringEntry(cluster, object), ...problemOf(object) })),
    egresses: all('Egress').map((object) => ({ ...egressEntry(cluster.world, object), ...problemOf(object) })),
    floatingAddresses: all('IP')
      .filter(({ spec }) => spec?.floating === true)
      .map((object) => ({ ...floatingEntry(cluster.world, object), ...problemOf(object) })),
    others: others(cluster),
    ...(peers.length > 0 ? { bgpPeers: peers } : {}),
    ...(hybridOverlay ? { hybridOverlay } : {}),
  };
}

function bgpPeerEntry(world: Cluster['world'], name: string): BGPPeerEntry {
  const subnets = world
    .derive(decidedAnnouncements, name)
    .inForce.flatMap(
      ({ subnet, loadBalancerIPPool = '' }) =>
        subnet ?? world.get('LoadBalancerIPPool', loadBalancerIPPool)?.spec.subnet ?? [],
    );
  return { ...peerEntry(world, name), subnets };
}

function subnetEntry(
  world: Cluster['world'],
  object: StoredObject,
  used: ReadonlyMap<string, { readonly used: number; readonly total: string }>,
): SubnetEntry {
  const { metadata, spec, status } = object as unknown as Subnet;
  const network = world.derive(subnetNetwork, metadata.name);
  const families = (network?.families ?? []).map(({ family, text }) => {
    const use = used.get(`${metadata.name} ${text}`);
    return [family, { used: String(use?.used ?? 0), total: use?.total ?? '0' }];
  });
  const empty = { used: '0', total: '0' };
  const written = spec.cidrs.map((cidr) => [parseCidr(cidr)?.family ?? 'ipv4', empty]);
  const path = world.derive(egressOfSubnet, metadata.name);
  return {
    name: metadata.name,
    type: spec.type,
    ...(spec.vpc === undefined ? {} : { vpc: spec.vpc }),
    ...(spec.physical ? { providerNetwork: spec.physical.providerNetwork, vlan: spec.physical.vlan } : {}),
    cidrs: spec.cidrs,
    gateways: status?.gateways ?? [],
    egress: {
      mode: status?.egress?.mode ?? 'None',
      gateways: path.gateways.map(({ name }) => name),
      snatAddresses: spec.egress.snatAddresses ?? [],
      path,
    },
    isolation: {
      mode: spec.isolation.mode,
      allowFrom: (spec.isolation.allowFrom ?? []).flatMap(({ subnet }) => subnet ?? []),
    },
    ...Object.fromEntries([...written, ...families]),
  };
}

function peeringEntry({ world, objects }: Cluster, object: StoredObject): PeeringEntry {
  const { metadata, spec } = object as unknown as VpcPeering;
  if (spec.cluster !== undefined) {
    const { cidrs = [], peerCidrs = [] } = world.derive(agreedPeering, metadata.name) ?? {};
    const remote = clusterBehind(objects, `VpcPeering/${metadata.name}`);
    const { vpc, peer, cluster } = spec;
    const ranges = { cidrs: cidrs.map(formatCidr), peerCidrs: peerCidrs.map(formatCidr) };
    return { name: metadata.name, vpc, peer, cluster, ...ranges, ...(remote ? { remote } : {}) };
  }
  const [cidrs = [], peerCidrs = []] = (world.derive(peering, metadata.name)?.sides ?? []).map(({ reached }) =>
    reached.map(formatCidr),
  );
  return { name: metadata.name, vpc: spec.vpc, peer: spec.peer, cidrs, peerCidrs };
}

function egressEntry(world: Cluster['world'], object: StoredObject): EgressEntry {
  const { metadata, spec } = object as unknown as Egress;
  const { name } = metadata;
  return { name, vpc: world.derive(egressWay, name)?.vpc, gateways: spec.gateways, destinations: spec.destinations };
}

function floatingEntry(world: Cluster['world'], object: StoredObject): FloatingEntry {
  const { spec, status } = object as unknown as IP;
  const { name, namespace = 'default' } = object.metadata;
  const way = world.derive(floatingWay, keyOf(object.metadata));
  const held = [status?.ipv4, status?.ipv6].flatMap((address) => address || []);
  return {
    name,
    namespace,
    subnet: spec.subnet,
    addresses: held.length > 0 ? held : (spec.addresses ?? []),
    target: spec.target && { kind: spec.target.kind, name: spec.target.name },
    gateway: way.state === 'leads' ? way.gateway.name : status?.gateway,
  };
}

/** Pods by what created them: a Deployment for its ReplicaSets; pods without an owner by their name without the number. */
function workloads({ world, objects }: Cluster): readonly WorkloadEntry[] {
  const found = new Map<string, WorkloadEntry & { pods: PodEntry[]; egress?: Record<string, readonly EgressPath[]> }>();
  for (const key of world.all('Pod')) {
    const pod = world.get('Pod', key);
    if (!pod || pod.hostNetwork || pod.terminal) continue;
    const { namespace, name } = pod.meta;
    const ipKey = ipOfPod(world, pod.meta) ?? world.list(ipsByTarget, targetKey('Pod', namespace, name))[0];
    const ip = ipKey === undefined ? undefined : world.get('IP', ipKey);
    if (ipKey === undefined || !ip) continue;
    const { kind, name: owner } = ownerOf(objects.get(`Pod/${key}`), name);
    const { subnet } = ip.spec;
    const id = `${subnet} ${namespace} ${kind} ${owner}`;
    const entry = found.get(id) ?? { subnet, namespace, kind, name: owner, pods: [] };
    entry.pods.push(podEntry(world, ip, pod, objects.get(`IP/${ipKey}`)));
    const paths = world.derive(egressOfInterface, ipKey);
    if (paths.some(({ by }) => by.kind !== 'Subnet'))
      entry.egress = Object.assign(entry.egress ?? {}, { [name]: paths });
    found.set(id, entry);
  }
  return [...found.values()];
}

function podEntry(
  world: Cluster['world'],
  ip: Inputs['IP'],
  pod: Inputs['Pod'],
  object: StoredObject | undefined,
): PodEntry {
  const network = world.derive(subnetNetwork, ip.spec.subnet);
  const addresses = network ? addressesOf(ip, network) : [];
  const text = (family: string): string => {
    const address = addresses.find((each) => each.family === family);
    return address ? formatAddress(address) : '';
  };
  const base = [pod.meta.name, pod.node, text('ipv4'), text('ipv6')] as const;
  if (network && missingFamilies(ip, network).length === 0) return base;
  return [...base, problemIn(object).problem?.reason ?? 'Pending'];
}

interface Owner {
  readonly kind: string;
  readonly name: string;
}

/** What created a pod. */
export function ownerOf(pod: StoredObject | undefined, name: string): Owner {
  const [owner] = (pod?.metadata.ownerReferences ?? []) as readonly Owner[];
  if (!owner) return { kind: 'Pod', name: name.replace(/-\d+$/, '') };
  return owner.kind === 'ReplicaSet' ? { kind: 'Deployment', name: owner.name.replace(/-[^-]+$/, '') } : owner;
}

/** Kinds that the picture draws, and Inspections, which are questions and no part of the network. */
const shownElsewhere: readonly string[] = ['NodeNetwork', 'ProviderNetwork', 'Vpc', 'Gateway', 'Subnet', 'Inspection'];
const otherKinds: ReadonlySet<string> = new Set(
  allKinds.map(({ name }) => name).filter((name) => !shownElsewhere.includes(name)),
);

/** Objects without a column of their own, if they have a problem. */
function others(cluster: Cluster): readonly OtherEntry[] {
  const partial = isPartial(cluster);
  return [...cluster.objects.values()].flatMap((object) => {
    const { kind, metadata } = object;
    const { problem } = otherKinds.has(kind) ? problemIn(object, partial) : {};
    if (!problem) return [];
    // Pods come and go all the time, and a full Subnet has its own problem.
    const isRoutine = problem.severity !== 'broken' || problem.reason === 'SubnetExhausted';
    if (kind === 'IP' && isRoutine && cluster.world.get('IP', keyOf(metadata))?.made) return [];
    return [{ kind, namespace: metadata.namespace ?? '', name: metadata.name, problem }];
  });
}

function problemIn(object: StoredObject | undefined, partial = false): { readonly problem?: Problem } {
  const conditions = object?.status?.conditions as readonly Condition[] | undefined;
  const ready = findCondition(conditions, 'Ready');
  const usual = ready && severityOf(ready);
  if (!ready || !usual || hasEndedAsPlanned(ready) || (partial && hasTrait(ready.reason, 'fromNodes'))) return {};
  const cause = conditions?.find(({ type, status }) => type !== 'Ready' && status === ready.status) ?? ready;
  const severity = partial && hasTrait(ready.reason, 'mayBeElsewhere') ? 'unknown' : usual;
  const { reason, message, lastTransitionTime } = ready;
  // Conditions that were only simulated have no time.
  const since = lastTransitionTime.startsWith('1970') ? '' : lastTransitionTime;
  return { problem: { severity, type: cause.type, reason, message, cure: reasonEntry(reason)?.cure ?? '', since } };
}

/** Builds the overlay from a plan and the data after it. A loss of pods stands at the changed Subnet whose range they lose, else in the notes. */
export function planOverlay(title: string, { objects, pods, prefixes = [] }: Plan, after: Topology): PlanOverlay {
  const losses = pods.filter(({ loss }) => loss);
  const text = ({ namespace, pods: names, effect }: PodChange) =>
    `${names.length === 1 ? `Pods of namespace ${namespace} (only ${names[0]})` : `${names.length} pods of namespace ${namespace}`} ${effect}.`;
  const placed = new Set<PodChange>();
  const changes = objects.flatMap(({ object, action, problem }): readonly PlanChange[] => {
    const [kind = '', ...path] = object.split('/');
    const [name = '', namespace] = path.reverse();
    if (action === undefined) return [];
    const subnet = kind === 'Subnet' ? after.subnets.find((each) => each.name === name) : undefined;
    const lost = problem ? [] : losses.filter(({ ranges }) => ranges?.some((range) => subnet?.cidrs.includes(range)));
    for (const each of lost) placed.add(each);
    const op = ({ create: 'add', change: 'change', delete: 'remove' } as const)[action];
    const change = {
      op,
      kind,
      ...(namespace === undefined ? {} : { namespace }),
      name,
      effect: problem?.message ?? lost.map(text).join(' '),
      warn: problem !== undefined || lost.length > 0,
    };
    const entry = kind === 'Gateway' ? after.gateways.find((each) => each.name === name) : subnet;
    return [{ ...change, ...(!entry || op === 'remove' ? {} : op === 'add' ? { object: entry } : { set: entry }) }];
  });
  const broken = objects.flatMap(({ object, action, problem }) =>
    action === undefined && problem ? [`${object.replace('/', ' ')}: ${problem.message}`] : [],
  );
  const sentences = (half: 'announced' | 'withdrawn') => prefixSentences(prefixes, half).map((line) => `${line}.`);
  const { providerNetworks, vpcs, peerings, egresses, floatingAddresses, workloads } = after;
  return {
    title,
    notes: [...broken, ...losses.filter((each) => !placed.has(each)).map(text), ...sentences('withdrawn')],
    gains: [...pods.filter(({ loss }) => !loss).map(text), ...sentences('announced')],
    changes,
    pods: [...new Set(pods.flatMap(({ namespace, pods: names }) => names.map((name) => `${namespace}/${name}`)))],
    after: { providerNetworks, vpcs, peerings, egresses, floatingAddresses, workloads },
  };
}

/** What `subnetes trace -o json` answers. */
export interface TraceAnswer {
  readonly from: string;
  readonly to: string;
  readonly packet?: { readonly pod?: string; readonly namespace?: string; readonly to?: string };
  readonly answer?: string;
  readonly verdict: string;
  readonly hops: readonly InspectionHop[];
}

/** A trace in terms of the picture: each hop at an object of it. */
export function traceOverlay({ from, to, packet, answer, verdict, hops }: TraceAnswer): TraceOverlay {
  const arrives = verdict === 'Delivered' || verdict === 'Left';
  const sender = packet?.pod === undefined ? [] : [`pod/${packet.namespace}/${packet.pod}`];
  return {
    from,
    to,
    arrives,
    leaves: verdict === 'Left',
    answer: answer ?? '',
    sender,
    address: packet?.to ?? '',
    hops: hops.map(({ at, does, kind, name }, index) => {
      const key = kind === undefined || name === undefined ? {} : { key: `${kind.toLowerCase()}/${name}` };
      return { at, text: does, ...key, drop: !arrives && index === hops.length - 1 };
    }),
  };
}
