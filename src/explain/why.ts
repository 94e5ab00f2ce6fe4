/** Why an object is not Ready: the chain of objects that it depends on, down to the first cause. */

import { type Condition, findCondition, kinds, reasonEntries, withoutConditions } from '../api/index.ts';
import { idOf, type StoredObject } from '../manifests/complete.ts';
import { ipOfPod } from '../model/addressing/pod-ip.ts';
import { importOfService } from '../model/clusters/service-exports.ts';
import { isForeign } from '../model/hybrid/own-nodes.ts';
import { ipsByTarget, podsOfNamespace, targetKey } from '../model/indexes.ts';
import { partKinds, partsOfKind } from '../model/vpc-claims.ts';
import { announcersOf, type PeerEntry } from '../preview/bgp.ts';
import { closedDoors, closedDoorText } from '../preview/doors.ts';
import { disconnection } from '../preview/hybrid.ts';
import { type PodNetwork, podNetwork } from '../preview/pod-network.ts';
import type { Simulation } from '../preview/simulation.ts';
import { claimOfPods } from '../topology/addressing/claimed-namespaces.ts';
import { candidates, whyUnserved } from '../topology/addressing/subnet-selection.ts';
import { additionalIpsOfPod } from '../topology/attachments/attachments.ts';
import { remoteEndpoints } from '../topology/services/remote-endpoints.ts';
import { endpointsOfService, routesTo } from '../topology/services/services.ts';
import { type ClusterEntry, clusterBehind } from './clusters.ts';
import { serviceMistake } from './service-mistakes.ts';

/** One object of the chain. */
export interface Cause {
  readonly object: string;
  readonly reason: string;
  /** What is wrong, and what to do. */
  readonly message: string;
}

/** The answer for one object. */
export interface Explanation {
  /** From the object that was asked for to the first cause; empty when everything is Ready. */
  readonly causes: readonly Cause[];
  /** The network of a pod that has one. */
  readonly network?: PodNetwork;
  /** The BGPPeers that announce its addresses; absent: none. */
  readonly bgp?: readonly PeerEntry[];
  /** The other cluster of a RemoteCluster or VpcPeering. */
  readonly cluster?: ClusterEntry;
  /** What the condition of an object that is Ready says, or which doors of a Service are closed. */
  readonly note?: string;
  /** The foreign node of a pod. */
  readonly foreignNode?: string;
}

type Cluster = Pick<Simulation, 'world' | 'objects'> & {
  /** Kinds of which not all objects are known. */
  readonly hidden: ReadonlySet<string>;
};

/**
 * Explains an object, such as `Pod/shop/web-0` or `Subnet/web`; `undefined` when there is none of that name.
 * @param hidden kinds of which the cluster may have more objects than are given
 */
export function why(
  { world, objects }: Pick<Simulation, 'world' | 'objects'>,
  id: string,
  hidden: ReadonlySet<string> = new Set(),
): Explanation | undefined {
  const cluster: Cluster = { world, objects, hidden };
  if (!cluster.objects.has(id)) return undefined;
  const causes: Cause[] = [];
  const seen = new Set<string>();
  const follow = (each: string): void => {
    if (seen.has(each)) return;
    seen.add(each);
    const cause = causeAt(cluster, each);
    // What is being deleted works until nothing uses it.
    if (cause && (each === id || cause.reason !== 'InUse')) causes.push(cause);
    for (const next of dependencies(cluster, each)) follow(next);
  };
  follow(id);
  const network = id.startsWith('Pod/') ? podNetwork(cluster.world, id.slice('Pod/'.length)) : undefined;
  const bgp = announcersOf(world, id);
  const other = clusterBehind(objects, id);
  const pod = id.startsWith('Pod/') ? world.get('Pod', id.slice('Pod/'.length)) : undefined;
  return {
    causes,
    ...(pod && world.derive(isForeign, pod.node) ? { foreignNode: pod.node } : {}),
    ...(network ? { network } : {}),
    ...(bgp.length > 0 ? { bgp } : {}),
    ...(other ? { cluster: other } : {}),
    ...(id.startsWith('Service/') ? doorNote(cluster, id.slice('Service/'.length)) : {}),
  };
}

function doorNote(cluster: Cluster, key: string): Pick<Explanation, 'note'> {
  const doors = cluster.world
    .derive(endpointsOfService, key)
    .flatMap(({ pod }) => (pod ? closedDoors(cluster, `${pod.namespace}/${pod.name}`) : []))
    .filter(({ service }) => service === key);
  const sentences = new Set(doors.map((door) => `The policies of its pods ${closedDoorText(door)}.`));
  return sentences.size > 0 ? { note: [...sentences].join(' ') } : {};
}

function causeAt(cluster: Cluster, id: string): Cause | undefined {
  if (id.startsWith('Pod/')) return podCause(cluster, id);
  if (id.startsWith('Service/')) return serviceCause(cluster, id);
  // Who may not read the NetworkConfig can't know.
  const isKnown = id.startsWith('Node/') && !cluster.hidden.has('NetworkConfig');
  const apart = isKnown ? disconnection(cluster, id.slice('Node/'.length)) : undefined;
  if (apart) return { object: id, ...apart };
  const object = cluster.objects.get(id);
  if (!object) {
    const [kind = '', ...name] = id.split('/');
    if (cluster.hidden.has(kind)) return undefined;
    return {
      object: id,
      reason: 'RefNotFound',
      message: `There is no ${kind} ${name.join('/')}. Create it, or name another one.`,
    };
  }
  if (id.startsWith('ClusterNetworkPolicy/')) return clusterPolicyCause(object);
  if (withoutConditions.includes(object.kind)) return undefined;
  const ready = findCondition(object.status?.conditions as readonly Condition[] | undefined, 'Ready');
  if (ready?.status === 'True') return undefined;
  // Kubernetes' own kinds may have no such condition, and manifests have no status.
  if (!ready && !('status' in object && Object.hasOwn(kinds, object.kind))) return undefined;
  const reason = ready?.reason ?? 'Pending';
  return {
    object: id,
    reason,
    message: withCure(reason, ready?.message ?? 'The controller has not reported on it yet.'),
  };
}

/** A ClusterNetworkPolicy has the condition Accepted. It is also True while only some domain names allow nothing. */
function clusterPolicyCause(object: StoredObject): Cause | undefined {
  const accepted = findCondition(object.status?.conditions as readonly Condition[] | undefined, 'Accepted');
  if (accepted?.status === 'True' && !['NamesUnknown', 'ServiceAddress'].includes(accepted.reason)) return undefined;
  const { reason, message } = accepted ?? { reason: 'Pending', message: 'The controller has not reported on it yet.' };
  return { object: idOf(object), reason, message };
}

/** The words with which the cures of the list of reasons begin. */
const advice: ReadonlySet<string> = new Set(reasonEntries.flatMap(({ cure }) => cure.split(' ')[0] || []));

/** A condition's message, with the cure from the list of reasons unless it ends with one. */
export function withCure(reason: string, message: string): string {
  const last = message.split(/(?<=[.:]) (?=[A-Z])/).at(-1) ?? '';
  const cure = reasonEntries.find((entry) => entry.reason === reason && entry.status !== 'True')?.cure ?? '';
  if (cure === '' || /^(To|If) /.test(last) || advice.has(last.split(' ')[0]!) || last.includes('kubectl'))
    return message;
  return `${message.replace(/[.\s]*$/, message === '' ? '' : '. ')}${cure}`;
}

/** A Service has no condition: it works when an endpoint serves each of its ports. */
function serviceCause({ world, objects }: Cluster, id: string): Cause | undefined {
  const key = id.slice('Service/'.length);
  const service = world.get('Service', key);
  if (!service || service.type === 'ExternalName') return undefined;
  const { namespace, name } = service.meta;
  const selector = objects.get(id)?.spec?.selector as Readonly<Record<string, string>> | undefined;
  const pods = world.list(podsOfNamespace, namespace).flatMap((pod) => world.get('Pod', pod) ?? []);
  const mistakeOf = (ports: typeof service.ports) => serviceMistake({ namespace, name, selector, ports }, pods);
  const cause = (message: string): Cause => ({ object: id, reason: 'NoEndpoints', message });
  if (service.clusterIPs.length === 0) {
    // A headless Service is only a name for its pods.
    const mistake = service.hasSelector && !service.publishesAll ? mistakeOf([]) : undefined;
    return mistake === undefined ? undefined : cause(mistake);
  }
  const remote = remoteEndpoints(world, service).map(({ endpoint }) => endpoint);
  const silent = routesTo(service, [...world.derive(endpointsOfService, key), ...remote]).filter(
    ({ cluster }) => cluster.length === 0,
  );
  const ports = service.ports.filter((each) =>
    silent.some(({ protocol, port }) => protocol === each.protocol && port === each.port),
  );
  if (ports.length === 0) return undefined;
  const imported = importOfService(service)?.split('/')[1];
  const cure =
    (imported && `It stands for an import: subnetes why serviceimport ${imported} -n ${namespace}`) ??
    mistakeOf(ports) ??
    `See its endpoints: kubectl -n ${namespace} get endpointslices -l kubernetes.io/service-name=${name}`;
  return cause(
    `No ready pod answers on ${ports.map(({ protocol, port }) => `${protocol} ${port}`).join(', ')}. ${cure}`,
  );
}

/** What only the pod itself shows: that no Subnet selects it, that it waits for a node, or that its containers are not ready. */
function podCause({ world, objects, hidden }: Cluster, id: string): Cause | undefined {
  const pod = world.get('Pod', id.slice('Pod/'.length));
  if (!pod || pod.hostNetwork || pod.terminal) return undefined;
  const { namespace, name } = pod.meta;
  const conditionOf = (object: string, type: string) =>
    findCondition(objects.get(object)?.status?.conditions as readonly Condition[] | undefined, type);
  const ips = world.list(ipsByTarget, targetKey('Pod', namespace, name));
  if (ips.length > 0 || world.derive(isForeign, pod.node)) {
    const ready = conditionOf(id, 'Ready');
    if (!ready || ready.status === 'True') return undefined;
    // The port is up, so the IP is Ready all the same.
    const unreachable = ips
      .map((ip) => conditionOf(`IP/${ip}`, 'Ready'))
      .find((each) => each?.reason === 'ProbesUnreachable');
    if (unreachable) return { object: id, reason: unreachable.reason, message: unreachable.message };
    const message = `${ready.message || 'It is not ready'}. See what it waits for: kubectl -n ${namespace} describe pod ${name}`;
    return { object: id, reason: ready.reason || 'NotReady', message };
  }
  if (pod.node === '') {
    const said = conditionOf(id, 'PodScheduled')?.message;
    const message = `No node has been chosen yet${said ? `: ${said.replace(/\.$/, '')}. See` : ':'} kubectl describe pod -n ${namespace} ${name}`;
    return { object: id, reason: 'NotScheduled', message };
  }
  if (hidden.has('Subnet') || hidden.has('IP'))
    return {
      object: id,
      reason: 'Pending',
      message: `It has no network yet. Its events say why: kubectl -n ${namespace} describe pod ${name}`,
    };
  // An additional interface has no address yet: its IP says why.
  if (additionalIpsOfPod(world, pod).length > 0) return undefined;
  if (candidates(world, pod).length === 0) return { object: id, ...whyUnserved(world, pod) };
  const message =
    'The controller has not created its IP yet. If the API server refuses it, an event of the pod says why. Otherwise see kubectl -n subnetes-system get pods,leases';
  return { object: id, reason: 'Pending', message };
}

/** The objects whose trouble becomes this one's. */
function dependencies({ world }: Cluster, id: string): readonly string[] {
  const [kind = '', ...rest] = id.split('/');
  const key = rest.join('/');
  const some = (prefix: string, names: readonly (string | undefined)[] | undefined): readonly string[] =>
    (names ?? []).flatMap((name) => (name === undefined || name === '' ? [] : [`${prefix}/${name}`]));
  switch (kind) {
    case 'Pod': {
      const pod = world.get('Pod', key);
      if (!pod || pod.hostNetwork) return [];
      if (world.derive(isForeign, pod.node)) return [`Node/${pod.node}`];
      return [
        ...some('IP', world.list(ipsByTarget, targetKey('Pod', pod.meta.namespace, pod.meta.name))),
        ...some('IP', additionalIpsOfPod(world, pod)),
        ...some(
          'VpcClaim',
          ipOfPod(world, pod.meta) === undefined ? [world.derive(claimOfPods, pod.meta.namespace)] : [],
        ),
        ...some('NodeNetwork', world.get('Node', pod.node) ? [pod.node] : []),
      ];
    }
    case 'IP':
      return some('Subnet', [world.get('IP', key)?.spec.subnet]);
    case 'VpcClaim':
      return partKinds.flatMap((each) => some(each, world.list(partsOfKind(each), key)));
    case 'NetworkAttachment':
      return some('Subnet', [world.get('NetworkAttachment', key)?.spec.subnet]);
    case 'Subnet': {
      const spec = world.get('Subnet', key)?.spec;
      return [
        ...some('Vpc', [spec?.vpc]),
        ...some('ProviderNetwork', [spec?.physical?.providerNetwork]),
        ...some('Gateway', spec?.egress.gateways),
      ];
    }
    case 'Gateway': {
      const spec = world.get('Gateway', key)?.spec;
      return [...some('Vpc', [spec?.vpc]), ...some('Subnet', [spec?.external.subnet])];
    }
    case 'VpcPeering': {
      const spec = world.get('VpcPeering', key)?.spec;
      if (spec?.cluster === undefined) return some('Vpc', [spec?.vpc, spec?.peer]);
      return [`Vpc/${spec.vpc}`, `RemoteCluster/${spec.cluster}`];
    }
    case 'BGPPeer': {
      const entries = world.get('BGPPeer', key)?.spec.announce ?? [];
      // Only those that are not in effect: a routed Subnet is not Ready while this BGPPeer has no session.
      const inForce = world.get('BGPPeer', key)?.inForce ?? [];
      return entries.flatMap(({ subnet, loadBalancerIPPool: pool }) =>
        inForce.some((each) => each.subnet === subnet && each.loadBalancerIPPool === pool)
          ? []
          : [...some('Subnet', [subnet]), ...some('LoadBalancerIPPool', [pool])],
      );
    }
    case 'Vpc':
      return ['NetworkConfig/default'];
    default:
      return [];
  }
}
