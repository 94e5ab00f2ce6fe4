/** What would stop an observed connection in one world: policies, a private Subnet, a route that drops, a missing route, Service or receiver. */

import { mainInterface } from '../../model/addressing/pod-ip.ts';
import type { Flow, FlowEnd } from '../../model/flows/flow.ts';
import { ipsByTarget, podsOfNamespace, targetKey } from '../../model/indexes.ts';
import { workloadOrSeries } from '../../model/kubernetes/workload.ts';
import { type Address, familyOf, formatAddress, parseAddress } from '../../net/address.ts';
import { ownRoutesOf, routeFor } from '../../preview/own-routes.ts';
import { platformRefusal } from '../../preview/platform-access.ts';
import { type Party, type PolicyVerdict, policyVerdict } from '../../preview/policy-verdict.ts';
import { closedBySubnet, isSubnetDefault } from '../../preview/words.ts';
import { equal } from '../../store/equal.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import { addressesOf } from '../../topology/addressing/ip.ts';
import { additionalIpsOfPod } from '../../topology/attachments/attachments.ts';
import { egressOfInterface } from '../../topology/egress-table/paths.ts';
import { reachesPeer } from '../../topology/peerings/peerings.ts';
import { isRoutedForPlatform } from '../../topology/platform-access/reach.ts';
import { isPortOpen, openPortsOf } from '../../topology/policies/subnet-isolation.ts';
import { clusterServices } from '../../topology/services/cluster-services.ts';
import { peeringTowards } from '../../topology/services/remote-peerings.ts';
import { type Backend, serviceRoutes } from '../../topology/services/services.ts';
import { subnetNetwork } from '../../topology/subnets/subnets.ts';
import { isItself, isOwnNode } from './observation.ts';
import { type Known, lastingLabels } from './workloads.ts';

/** One thing in the way. */
export interface Obstacle {
  readonly at: 'egress' | 'ingress' | 'subnet' | 'route' | 'drop' | 'service' | 'receiver';
  /** Continues "cut because". */
  readonly cause: string;
  /** The flows lack what it takes to be sure. */
  readonly isUnsure?: boolean;
  /** The doubt is about a rule that denies, and not about one that allows. */
  readonly mayDeny?: true;
}

/** A party, and where it is in this world. */
interface Placed extends Party {
  readonly key?: string;
  /** The node that its pod runs on. */
  readonly host?: string | undefined;
  readonly place?: { readonly ip: string; readonly subnet: string; readonly vpc: string; readonly address: Address };
}

/** The endpoints of the Service that a flow called; `undefined` if the world lacks that Service or port. */
export function backendsOf({ world }: Known, { service, protocol }: Flow): readonly Backend[] | undefined {
  if (service?.name === undefined) return undefined;
  const routes = world
    .derive(serviceRoutes, `${service.namespace}/${service.name}`)
    .filter((route) => route.protocol === protocol && [route.port, route.nodePort].includes(service.port));
  return (routes.find(({ family }) => family === familyOf(service.address)) ?? routes[0])?.cluster;
}

/** Judges flows in one world. */
export class Obstacles {
  readonly #known: Known;
  /** The pods of each namespace, by the name of their workload. */
  readonly #workloads = new Map<string, ReadonlyMap<string, readonly string[]>>();

  constructor(known: Known) {
    this.#known = known;
  }

  /**
   * The pod that stands for an observed one: itself, or another of its workload.
   * @param earlier the pod that stands for it in the world before a change
   */
  podFor(end: FlowEnd, earlier?: string): string | undefined {
    if (end.kind !== 'Pod') return undefined;
    const { world } = this.#known;
    const same = [earlier, `${end.namespace}/${end.name}`].find((key) => key !== undefined && world.get('Pod', key));
    if (same !== undefined || !end.workload) return same;
    const others = this.#podsByWorkload(end.namespace ?? '').get(end.workload.name) ?? [];
    const labels = lastingLabels(end);
    return others.find((key) => equal(lastingLabels(world.get('Pod', key)!), labels)) ?? others[0];
  }

  /** @param pods the pods that stand for sender and receiver */
  of(flow: Flow, pods: readonly [string | undefined, string | undefined]): readonly Obstacle[] {
    const from = this.#party(flow.from, pods[0]);
    const to = this.#party(flow.to, pods[1]);
    const backends = backendsOf(this.#known, flow);
    const isObserved = ({ pod, address, port }: Backend): boolean =>
      port === flow.port && (pod ? `${pod.namespace}/${pod.name}` === to.key : address === to.address);
    if (backends?.length && !backends.some(isObserved))
      return this.#distinct(backends).flatMap(({ pod, address, port }) => {
        const key = pod && `${pod.namespace}/${pod.name}`;
        return this.#between({ ...flow, port }, from, this.#party({ kind: 'Address', address }, key));
      });
    const { service } = flow;
    const lack = backends ? 'has no endpoints' : `does not serve port ${service?.port}`;
    const unserved: readonly Obstacle[] =
      service?.name === undefined || backends?.length
        ? []
        : [{ at: 'service', cause: `Service ${service.namespace}/${service.name} ${lack}` }];
    return [...unserved, ...this.#between(flow, from, to)];
  }

  /** What it took for a flow to be allowed in a direction: the labels of its pods, and the policies that it names. `undefined` without such policies. */
  grounds(flow: Flow, pods: readonly (string | undefined)[], direction: string): readonly unknown[] | undefined {
    const { world } = this.#known;
    const policies = flow.decidedBy
      .filter((each) => each.direction === direction)
      .map(
        ({ kind, namespace, name }) => this.#known.objects.get([kind, namespace, name].filter(Boolean).join('/'))?.spec,
      );
    if (policies.length === 0 || policies.includes(undefined)) return undefined;
    return [policies, pods.map((key) => world.get('Pod', key ?? '')?.labels)];
  }

  /** One endpoint of each kind. */
  #distinct(backends: readonly Backend[]): readonly Backend[] {
    const kindOf = ({ pod, address, port }: Backend): string => {
      const facts = pod && this.#known.world.get('Pod', `${pod.namespace}/${pod.name}`);
      return JSON.stringify([facts ? lastingLabels(facts) : address, port]);
    };
    return [...new Map(backends.map((each) => [kindOf(each), each])).values()];
  }

  #between(flow: Flow, from: Placed, to: Placed): readonly Obstacle[] {
    const { world } = this.#known;
    if (isItself(flow) || isOwnNode(flow.from, flow.to.node ?? to.host)) return [];
    const attempt = { from, to, protocol: flow.protocol, port: flow.port };
    const sending = refusal('egress', policyVerdict(world, 'egress', attempt));
    const called = `${flow.service?.namespace}/${flow.service?.name}`;
    // The node passes it on from its own address.
    if (from.place && world.derive(clusterServices, from.place.vpc).some(({ key }) => key === called)) return sending;
    const receiving = refusal('ingress', policyVerdict(world, 'ingress', attempt));
    const mayBeOwnNode = flow.from.kind === 'Node' && (flow.to.node ?? to.host) === undefined;
    return [
      ...sending,
      ...this.#onTheWay(flow, from, to),
      ...this.#dropped(flow, from, to),
      ...receiving.map((each) => (mayBeOwnNode ? { ...each, isUnsure: true } : each)),
    ];
  }

  #onTheWay(flow: Flow, { place: from, key = '' }: Placed, receiver: Placed): readonly Obstacle[] {
    const { world } = this.#known;
    const { place: to } = receiver;
    if (!from) return [];
    if (!to) {
      const isOutside = flow.to.kind === 'Address' && !receiver.pod && !receiver.isHidden;
      if (peeringTowards(world, from.vpc, flow.to.address ?? '')) return [];
      const isShut =
        isOutside && world.derive(egressOfInterface, from.ip).every(({ through }) => through === 'nothing');
      return isShut ? [{ at: 'route', cause: `nothing leaves Subnet ${from.subnet} for the outside` }] : [];
    }
    if (isRoutedForPlatform(world, from.vpc, to.vpc, formatAddress(to.address))) {
      const sender = { pod: world.get('Pod', key), address: formatAddress(from.address), title: 'the client' };
      const why = platformRefusal(world, to.vpc, sender, flow);
      if (why !== undefined) return [{ at: 'route', cause: `platformAccess of Vpc ${to.vpc} ${why}` }];
    } else if (from.vpc !== to.vpc && !reachesPeer(world, from.vpc, to.vpc, formatAddress(to.address)))
      return [{ at: 'route', cause: `no VpcPeering leads from Vpc ${from.vpc} to Subnet ${to.subnet}` }];
    return isPortOpen(openPortsOf(world, to.subnet, from.address), flow)
      ? []
      : [{ at: 'subnet', cause: `Subnet ${to.subnet} is private` }];
  }

  /** The routes of Vpcs are stateless, so one that drops the replies cuts a connection too. */
  #dropped({ protocol, port }: Flow, from: Placed, to: Placed): readonly Obstacle[] {
    const directions = [
      { sender: from, receiver: to, packet: { protocol, port }, what: 'it' },
      { sender: to, receiver: from, packet: { protocol }, what: 'the replies' },
    ];
    return directions.flatMap(({ sender: { place }, receiver, packet, what }): readonly Obstacle[] => {
      const address = receiver.place?.address ?? parseAddress(receiver.address ?? '');
      const route =
        place && address && routeFor(ownRoutesOf(this.#known.world, place.subnet, place.address), address, packet);
      return route?.action === 'Drop' ? [{ at: 'drop', cause: `${route.title} drops ${what}` }] : [];
    });
  }

  #party(end: FlowEnd, key: string | undefined): Placed {
    const { world } = this.#known;
    const { kind, address, namespace = '', name, labels = {}, domainName, hidden } = end;
    const pod = key === undefined ? undefined : world.get('Pod', key);
    if (key === undefined || !pod) {
      if (kind === 'Pod') return { address, pod: { namespace, labels, interface: end.interface } };
      const node = kind === 'Node' ? name : undefined;
      return { address, node, domainName, isHidden: hidden === true || kind === 'Service' };
    }
    if (pod.hostNetwork) return { address, key, node: pod.node };
    const main = world.list(ipsByTarget, targetKey('Pod', pod.meta.namespace, pod.meta.name));
    const places = [...main, ...additionalIpsOfPod(world, pod)].flatMap((ip) => {
      const facts = world.get('IP', ip)!;
      const network = world.derive(subnetNetwork, facts.spec.subnet);
      const own = network && addressesOf(facts, network).find(({ family }) => family === familyOf(address));
      return own && network.vpc !== undefined
        ? [{ ip, facts, subnet: network.name, vpc: network.vpc, address: own }]
        : [];
    });
    const place =
      places.find((each) => formatAddress(each.address) === address) ??
      places.find(({ facts }) => facts.spec.interface === end.interface) ??
      places[0];
    const { spec, labels: ipLabels } = place?.facts ?? {};
    return {
      address,
      key,
      // Another pod of the workload may run elsewhere.
      host: pod.meta.name === name ? pod.node : undefined,
      pod: {
        ...pod,
        namespace: pod.meta.namespace,
        interface: spec?.interface ?? mainInterface,
        ipLabels,
        subnet: place?.subnet,
      },
      ...(place ? { place } : {}),
    };
  }

  #podsByWorkload(namespace: string): ReadonlyMap<string, readonly string[]> {
    const { world } = this.#known;
    return getOrCreate(this.#workloads, namespace, () => {
      const found = new Map<string, string[]>();
      for (const key of world.list(podsOfNamespace, namespace)) {
        const { name } = workloadOrSeries(world.get('Pod', key)!);
        getOrCreate(found, name, () => []).push(key);
      }
      return found;
    });
  }
}

function refusal(
  at: 'egress' | 'ingress',
  { isAllowed, policies, byRule, isUnsure }: PolicyVerdict,
): readonly Obstacle[] {
  if (isAllowed)
    return isUnsure
      ? [{ at, cause: `an ${at} rule of a ClusterNetworkPolicy may deny it`, isUnsure, mayDeny: true }]
      : [];
  if (isSubnetDefault(policies[0])) return [{ at, cause: closedBySubnet(policies[0]), isUnsure }];
  const names = policies.join(', ');
  return [
    { at, cause: byRule ? `an ${at} rule of ${names} denies it` : `no ${at} rule of ${names} allows it`, isUnsure },
  ];
}
