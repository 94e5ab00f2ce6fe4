/** What applying some manifests would do: to objects, to rows of OVN_Northbound, and to the network of running pods. */

import type { HybridOverlayOmission } from '../../api/index.ts';
import { anyNode } from '../../manifests/complete.ts';
import type { ManifestObject } from '../../manifests/documents.ts';
import { paced, type Tick } from '../../manifests/tick.ts';
import { isForeign } from '../../model/hybrid/own-nodes.ts';
import { isWithin } from '../../net/cidr.ts';
import type { Uuid } from '../../ovsdb/index.ts';
import { equal } from '../../store/equal.ts';
import { awaitedNetwork, candidates } from '../../topology/addressing/subnet-selection.ts';
import { hybridPeers } from '../../topology/hybrid/peers.ts';
import { type PrefixChange, prefixChanges } from '../bgp.ts';
import { closedDoors, closedDoorText } from '../doors.ts';
import { type ClusterPolicy, type PodNetwork, podNetwork } from '../pod-network.ts';
import type { SimulatedRow, Simulation } from '../simulation.ts';
import { partActions } from '../vpc-claims.ts';
import { type Action, type Comparison, compare, type PlanOptions, ready } from './comparison.ts';
import { dpdkChanges, dpdkNotes } from './dpdk.ts';
import { enforcementChanges } from './enforcement.ts';
import { interfaceChanges } from './interface-changes.ts';
import { peerChanges } from './peer-changes.ts';
import { ruleChanges } from './rule-changes.ts';
import { unknownNodeNotes } from './unknown-nodes.ts';

export { type Action, compare, type PlanOptions };

/** An object that the manifests change, or whose condition changes because of them. */
export interface ObjectChange {
  readonly object: string;
  /** Absent when only its condition changes. */
  readonly action?: Action;
  /** The first cause why it is not Ready afterwards, when it was Ready before or is new. */
  readonly problem?: { readonly reason: string; readonly message: string };
  /** Whether it becomes Ready again. */
  readonly mended?: boolean;
}

/** Rows of one owner and table. */
export interface RowChange {
  readonly object: string;
  readonly table: string;
  readonly create: number;
  readonly change: number;
  readonly delete: number;
}

/** What changes for pods, in one sentence without a subject, such as `can no longer reach 10.2.0.0/16`. */
export interface PodChange {
  readonly namespace: string;
  readonly pods: readonly string[];
  readonly effect: string;
  /** Whether something that works now stops working. */
  readonly loss: boolean;
  /** The ranges that the pods reach or no longer reach, if that is the effect. */
  readonly ranges?: readonly string[];
}

/** The outcome of {@link plan}. */
export interface Plan {
  readonly objects: readonly ObjectChange[];
  readonly rows: readonly RowChange[];
  readonly pods: readonly PodChange[];
  /** Absent: routers hear the same as before. */
  readonly prefixes?: readonly PrefixChange[];
  /** Where a result is not what its manifest suggests; absent: nowhere. */
  readonly notes?: readonly string[];
}

/**
 * Compares the world as it is with the world after `kubectl apply` or `kubectl delete` of the manifests.
 * @param present the objects of the cluster, or of a folder of manifests
 */
export function plan(
  present: readonly ManifestObject[],
  manifests: readonly ManifestObject[],
  remove = false,
  options: PlanOptions = {},
): Plan {
  return planOf(compare(present, manifests, remove, options), options.tick);
}

/** The differences between the two worlds. */
export function planOf({ before, after, actions, refused, notes: own }: Comparison, tick?: Tick): Plan {
  const notes = [
    ...own,
    ...newOmissions(before, after),
    ...claimNotes(before, after),
    ...unknownNodeNotes(before.world, after.world),
    ...dpdkNotes(before.world, after.world),
  ];
  const unchanged = refused.map(({ refusal: { path, message }, ...change }) => ({
    ...change,
    problem: { reason: 'InvalidField', message: `refused, nothing changes: ${path} ${message}` },
  }));
  const prefixes = prefixChanges(before.world, after.world);
  return {
    objects: [
      ...unchanged,
      ...objectChanges(before, after, new Map([...actions, ...partActions(before.world, after.world)])),
    ],
    rows: rowChanges(before.rows, after.rows),
    pods: podChanges(before, after, paced(tick)),
    ...(prefixes.length > 0 ? { prefixes } : {}),
    ...(notes.length > 0 ? { notes } : {}),
  };
}

/** What a VpcClaim that is Ready would have to say, for example that running pods stay outside of it. */
const claimNotes = (before: Simulation, after: Simulation): readonly string[] =>
  after.world.all('VpcClaim').flatMap((key) => {
    const id = `VpcClaim/${key}`;
    const { status, message } = ready(after, id) ?? {};
    return status === 'True' && message && message !== ready(before, id)?.message ? [`${id}: ${message}`] : [];
  });

/** Whom the hybrid overlay would leave out. The NetworkConfig stays Ready then. */
function newOmissions(before: Simulation, after: Simulation): readonly string[] {
  const [was, is] = [before, after].map(({ world }) => world.derive(hybridPeers, '')?.omitted ?? []);
  const isNew = ({ name, reason }: HybridOverlayOmission) =>
    !was!.some((each) => each.name === name && each.reason === reason);
  return is!
    .filter((each) => each.name !== anyNode && isNew(each))
    .slice(0, 10)
    .map(({ message }) => message);
}

function objectChanges(
  before: Simulation,
  after: Simulation,
  actions: ReadonlyMap<string, Action>,
): readonly ObjectChange[] {
  const changes: ObjectChange[] = [];
  for (const id of new Set([...actions.keys(), ...after.objects.keys()])) {
    const action = actions.get(id);
    const was = ready(before, id);
    const is = ready(after, id);
    const broke = is?.status === 'False' && (was?.status !== 'False' || was.reason !== is.reason);
    const mended = is?.status === 'True' && was?.status === 'False';
    if (action === undefined && !broke && !mended) continue;
    changes.push({
      object: id,
      ...(action === undefined ? {} : { action }),
      ...(broke ? { problem: { reason: is.reason, message: is.message } } : {}),
      ...(mended ? { mended } : {}),
    });
  }
  return changes;
}

function rowChanges(
  before: ReadonlyMap<Uuid, SimulatedRow>,
  after: ReadonlyMap<Uuid, SimulatedRow>,
): readonly RowChange[] {
  const counts = new Map<string, { object: string; table: string; create: number; change: number; delete: number }>();
  const count = ({ owner: object, table }: SimulatedRow, action: Action): void => {
    const entry = counts.get(`${object} ${table}`) ?? { object, table, create: 0, change: 0, delete: 0 };
    entry[action]++;
    counts.set(`${object} ${table}`, entry);
  };
  for (const [uuid, row] of after) {
    const present = before.get(uuid);
    if (!present) count(row, 'create');
    else if (!equal(present.columns, row.columns)) count(row, 'change');
  }
  for (const [uuid, row] of before) if (!after.has(uuid)) count(row, 'delete');
  return [...counts.values()];
}

function podChanges(before: Simulation, after: Simulation, step: () => void): readonly PodChange[] {
  const changes = new Map<string, PodChange & { pods: string[] }>();
  for (const key of after.world.all('Pod')) {
    const pod = after.world.get('Pod', key)!;
    step();
    const changed = before.world.get('Pod', key) ? laterEffects(before, after, key) : firstEffects(after, key);
    for (const change of changed) {
      const { effect } = change;
      const { namespace, name } = pod.meta;
      const entry = changes.get(`${namespace} ${effect}`) ?? { namespace, pods: [], ...change };
      entry.pods.push(name);
      changes.set(`${namespace} ${effect}`, entry);
    }
  }
  return [...changes.values()].sort((a, b) => Number(b.loss) - Number(a.loss) || b.pods.length - a.pods.length);
}

type Effect = Omit<PodChange, 'namespace' | 'pods'>;

const lose = (effect: string): Effect => ({ effect, loss: true });
const gain = (effect: string): Effect => ({ effect, loss: false });

/** What changes for a pod that is there already. */
function laterEffects(before: Simulation, after: Simulation, key: string): readonly Effect[] {
  const [was, is] = [podNetwork(before.world, key), podNetwork(after.world, key)];
  if (was && after.world.get('Pod', key)!.hostNetwork)
    return [lose("use their node's network, where no policy applies")];
  return [
    ...effects(was, is),
    ...doorEffects(before, after, key),
    ...(was && is ? ruleChanges(before.world, after.world, was, is) : []),
    ...(was && is ? peerChanges(before.world, after.world, key) : []),
    ...interfaceChanges(before.world, after.world, key),
    ...dpdkChanges(before.world, after.world, key),
    ...enforcementChanges(before.world, after.world, key),
  ];
}

/** The node ports and load balancers that the pod's policies now close. */
function doorEffects(before: Simulation, after: Simulation, key: string): readonly Effect[] {
  const closed = closedDoors(after, key).map(closedDoorText);
  const earlier = closed.length > 0 ? closedDoors(before, key).map(closedDoorText) : [];
  return [...new Set(closed)].filter((text) => !earlier.includes(text)).map(lose);
}

/** Where a new pod gets its address, or why it gets none. */
function firstEffects(after: Simulation, key: string): readonly Effect[] {
  const obstacles = withoutAddress(after, key);
  const network = podNetwork(after.world, key);
  if (obstacles.length > 0 || !network) return obstacles;
  return [gain(`get an address in Subnet ${network.subnet} of Vpc ${network.vpc}`)];
}

/** What keeps a new pod from starting. */
function withoutAddress({ world, refusals }: Simulation, key: string): readonly Effect[] {
  const pod = world.get('Pod', key)!;
  const refusal = refusals.get(key);
  if (refusal) return [lose(`get no address: ${refusal.message}`)];
  if (pod.hostNetwork || pod.terminal || world.derive(isForeign, pod.node) || candidates(world, pod).length > 0)
    return [];
  const cause = awaitedNetwork(world, pod)?.message ?? `no Subnet serves namespace ${pod.meta.namespace}`;
  return [lose(`get no address: ${cause}`)];
}

/** What changes for one pod. */
function effects(was: PodNetwork | undefined, is: PodNetwork | undefined): readonly Effect[] {
  if (!was) return is ? [gain(`get an address in Subnet ${is.subnet}`)] : [];
  if (!is) return [lose(`lose their network: Subnet ${was.subnet} no longer serves them`)];
  const without = (left: readonly string[], right: readonly string[]) => left.filter((each) => !right.includes(each));
  const list = (texts: readonly string[]) => texts.join(', ');
  // A range that has grown is still reached.
  const lost = without(was.reaches, is.reaches).filter((text) => !is.reaches.some((wider) => isWithin(text, wider)));
  const found = without(is.reaches, was.reaches);
  const changes: Effect[] = [];
  if (was.subnet !== is.subnet) changes.push(gain(`move to Subnet ${is.subnet} of Vpc ${is.vpc}`));
  if (lost.length > 0) changes.push({ ...lose(`can no longer reach ${list(lost)}`), ranges: lost });
  if (found.length > 0) changes.push({ ...gain(`can reach ${list(found)}`), ranges: found });
  if (was.egress !== is.egress) changes.push((is.egress === 'None' ? lose : gain)(egressEffect(was.egress, is.egress)));
  const isAlike = [was, is].every(({ policies }) => equal(policies.ingress, policies.egress));
  for (const direction of isAlike ? (['ingress'] as const) : (['ingress', 'egress'] as const)) {
    const verb = isAlike ? 'accept and open' : direction === 'ingress' ? 'accept' : 'open';
    const added = without(is.policies[direction], was.policies[direction]);
    const removed = without(was.policies[direction], is.policies[direction]);
    const closed = was.policies[direction].length === 0;
    if (added.length > 0)
      changes.push(
        closed
          ? lose(`${verb} only connections that ${list(added)} allows`)
          : gain(`${verb} also connections that ${list(added)} allows`),
      );
    if (removed.length > 0)
      changes.push(
        is.policies[direction].length === 0
          ? gain(`${verb} every connection: no policy selects them any more`)
          : lose(`no longer ${verb} what ${list(removed)} allowed`),
      );
  }
  changes.push(...clusterPolicyEffects(was, is), ...hybridEffects(was, is));
  if (was.withoutNames === undefined && is.withoutNames !== undefined)
    changes.push(lose(`no longer resolve names: ${is.withoutNames}`));
  if (was.withoutNames !== undefined && is.withoutNames === undefined) changes.push(gain('can resolve names'));
  const floating = without(is.floating, was.floating);
  if (floating.length > 0) changes.push(gain(`are reached from outside at ${list(floating)}`));
  const gone = without(was.floating, is.floating);
  if (gone.length > 0) changes.push(lose(`are no longer reached from outside at ${list(gone)}`));
  const mirrors = without(is.mirrors, was.mirrors);
  if (mirrors.length > 0) changes.push(gain(`are mirrored by MirrorSession ${list(mirrors)}`));
  const limits = without(is.limits, was.limits);
  if (limits.length > 0) changes.push(gain(`are limited by QoSPolicy ${list(limits)}`));
  const unlimited = without(was.limits, is.limits);
  if (unlimited.length > 0) changes.push(gain(`are no longer limited by QoSPolicy ${list(unlimited)}`));
  return changes;
}

/** The ranges behind the hybrid overlay that pods gain and lose. */
function hybridEffects(was: PodNetwork, is: PodNetwork): readonly Effect[] {
  const [before = [], after = []] = [was.hybrid?.ranges, is.hybrid?.ranges];
  const named = (left: readonly string[], right: readonly string[]): string | undefined => {
    const all = left.filter((each) => !right.includes(each));
    return all.length === 0
      ? undefined
      : `${all.slice(0, 5).join(', ')}${all.length > 5 ? ` and ${all.length - 5} more` : ''}`;
  };
  const [lost, found] = [named(before, after), named(after, before)];
  const oneWay =
    is.hybrid?.way === 'masqueraded'
      ? ', but are not reached from there until they are recreated in the podCIDR of a node'
      : '';
  return [
    ...(lost ? [lose(`can no longer reach ${lost} through the hybrid overlay`)] : []),
    ...(found ? [gain(`can reach ${found} through the hybrid overlay${oneWay}`)] : []),
  ];
}

/** What an administrator's policies change. Those that deny nothing take nothing away. */
function clusterPolicyEffects(was: PodNetwork, is: PodNetwork): readonly Effect[] {
  return (['ingress', 'egress'] as const).flatMap((direction) => {
    const [before, after] = [was, is].map(({ clusterPolicies }) => clusterPolicies[direction]) as [
      readonly ClusterPolicy[],
      readonly ClusterPolicy[],
    ];
    const verb = direction === 'ingress' ? 'accept' : 'open';
    const changed = (left: readonly ClusterPolicy[], right: readonly ClusterPolicy[]) =>
      left.filter(({ name, denies }) => !right.some((each) => each.name === name && each.denies === denies));
    return [
      ...changed(after, before).map(({ name, denies }) =>
        denies
          ? lose(`${verb} no connections that ClusterNetworkPolicy ${name} denies`)
          : gain(`${verb} connections that ClusterNetworkPolicy ${name} accepts`),
      ),
      ...changed(before, after)
        .filter(({ name }) => !after.some((each) => each.name === name))
        .map(({ name }) => gain(`${verb} connections without regard to ClusterNetworkPolicy ${name}`)),
    ];
  });
}

function egressEffect(was: string, is: string): string {
  const way = (egress: string): string => (egress === 'Distributed' ? 'their own node' : egress);
  if (is === 'None') return `can no longer leave their Vpc (through ${way(was)} today)`;
  const change = was === 'None' ? '' : ` instead of ${way(was)}: connections to the outside end`;
  return `leave their Vpc through ${way(is)}${change}`;
}
