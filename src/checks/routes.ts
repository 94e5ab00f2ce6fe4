/** Where the pods of a simulation are, and what stops a connection between two of them. */

import type { LabelSelector } from '../api/index.ts';
import { type Obstacle, Obstacles } from '../flows/traffic/obstacles.ts';
import type { Inputs } from '../model/facts.ts';
import type { Flow, FlowEnd } from '../model/flows/flow.ts';
import { podsOfNamespace } from '../model/indexes.ts';
import { selects } from '../model/kubernetes/selector.ts';
import { type Family, familyOf } from '../net/address.ts';
import { type PodNetwork, podNetwork } from '../preview/pod-network.ts';
import type { Simulation } from '../preview/simulation.ts';
import type { Derivation, World } from '../store/store.ts';
import { reachesPeer } from '../topology/peerings/peerings.ts';
import { isRoutedForPlatform } from '../topology/platform-access/reach.ts';

/** A pod that has an address. Its key is `namespace/name`. */
export type PlacedPod = PodNetwork & { readonly key: string };

/** One end of a connection. An end without a pod is a host outside the cluster. */
export interface End {
  readonly address: string;
  readonly pod?: PlacedPod;
}

export type Traffic = Pick<Flow, 'protocol' | 'port'>;

const placedPod: Derivation<Inputs, PlacedPod | undefined> = {
  name: 'placedPod',
  compute(world, key) {
    const network = podNetwork(world, key);
    return network && { ...network, key };
  },
};

export const placeOf = (world: World<Inputs>, key: string): PlacedPod | undefined => world.derive(placedPod, key);

/** The keys of the pods of a namespace that a selector selects, apart from those that use the node's network. */
export const selectedPods = (world: World<Inputs>, namespace: string, selector?: LabelSelector): readonly string[] =>
  world.list(podsOfNamespace, namespace).filter((key) => {
    const { labels, hostNetwork } = world.get('Pod', key)!;
    return !hostNetwork && selects(selector, labels);
  });

/** A pod's end of a connection; `undefined` if the pod has no address of the family. */
export function endOf(pod: PlacedPod, family: Family | undefined): End | undefined {
  const address = pod.addresses.find((each) => familyOf(each) === family);
  return address === undefined ? undefined : { address, pod };
}

/** What stops a new connection or its replies, in the order in which a packet meets the obstacles. */
export function obstaclesBetween(simulation: Simulation, from: End, to: End, traffic: Traffic): readonly Obstacle[] {
  // The two names differ, so that one pod at both ends stands for two pods of its workload.
  const flowEnd = ({ address, pod }: End, name: string): FlowEnd => ({ kind: pod ? 'Pod' : 'Address', address, name });
  const ends = { from: flowEnd(from, 'client'), to: flowEnd(to, 'server') };
  const flow: Flow = { ...ends, ...traffic, time: '', verdict: 'Allowed', decidedBy: [] };
  // A route that drops only the replies still lets datagrams arrive, so the callers judge a Vpc's own routes themselves.
  const obstacles = new Obstacles(simulation).of(flow, [from.pod?.key, to.pod?.key]).filter(({ at }) => at !== 'drop');
  if (!from.pod || !to.pod || from.pod.vpc === to.pod.vpc) return obstacles;
  if (isRoutedForPlatform(simulation.world, from.pod.vpc, to.pod.vpc, to.address)) return obstacles;
  if (reachesPeer(simulation.world, to.pod.vpc, from.pod.vpc, from.address)) return obstacles;
  const cause = `no VpcPeering leads the replies from Vpc ${to.pod.vpc} to Subnet ${from.pod.subnet}`;
  return [...obstacles, { at: 'route', cause }];
}
