/**
 * The addresses of the pods on each node, in all Vpcs. A kubelet can't tell two pods with one address and port apart. So a new pod gets another
 * address than those of its node if one is free. With a fixed address it does not start.
 */

import type { Inputs } from '../model/facts.ts';
import { nameFor } from '../model/verdict.ts';
import { type Address, formatAddress } from '../net/address.ts';
import { hostPort } from '../net/text.ts';
import { kubeletPeers } from '../node/node-links/probes.ts';
import { each, minus, plus, type SmallSet } from '../store/small-set.ts';
import type { World } from '../store/store.ts';
import { holdsPod, podKeyOf } from '../topology/addressing/ip.ts';
import type { Refusal } from './refusals.ts';

/** Addresses by node. */
export class NodeAddresses {
  /** The IPs that have an address on a node: two Vpcs may use the same ones. */
  readonly #holders = new Map<string, SmallSet<string>>();
  readonly #places = new Map<string, readonly string[]>();

  /** Notes the addresses of an IP on its nodes, of which a migrating machine has two. Returns whether the IP has left a node. */
  put(key: string, nodes: readonly string[], addresses: readonly string[]): boolean {
    const before = this.#places.get(key) ?? [];
    this.remove(key);
    const places = nodes.flatMap((node) => addresses.map((address) => `${node} ${address}`));
    for (const place of places) this.#holders.set(place, plus(this.#holders.get(place), key));
    this.#places.set(key, places);
    return before.some((place) => !places.includes(place));
  }

  /** Notes that an IP is gone, or bound to no pod. Returns whether it was on a node. */
  remove(key: string): boolean {
    for (const place of this.#places.get(key) ?? []) {
      const left = minus(this.#holders.get(place), key);
      if (left === undefined) this.#holders.delete(place);
      else this.#holders.set(place, left);
    }
    return this.#places.delete(key);
  }

  /** Whether a pod of the node has an address, or the API server or any node itself. */
  has(world: World<Inputs>, node: string, address: Address): boolean {
    const text = formatAddress(address);
    return this.#holders.has(`${node} ${text}`) || world.derive(kubeletPeers, '').has(text);
  }

  /** Why the kubelet could not probe a pod with the addresses of an IP; `undefined` if it can, or if nothing probes the pod. */
  conflict(
    world: World<Inputs>,
    key: string,
    { meta: { namespace, name }, node, probePorts = [] }: Inputs['Pod'],
    addresses: readonly Address[],
  ): Refusal | undefined {
    const state = world.get('NodeNetwork', node)?.privateProbes ?? 'Supported';
    if (probePorts.length === 0 || state !== 'Supported') return undefined;
    for (const text of addresses.map(formatAddress)) {
      const owner = world.derive(kubeletPeers, '').get(text);
      if (owner !== undefined) return refusal(`${owner} has the same address, ${text}. Use another address`);
      for (const other of each(this.#holders.get(`${node} ${text}`))) {
        const ip = world.get('IP', other);
        if (other === key || !ip || !holdsPod(world, ip)) continue;
        const pod = podKeyOf(ip);
        const port = world.get('Pod', pod)?.probePorts?.find((each) => probePorts.includes(each));
        if (port === undefined) continue;
        const place = hostPort(text, port);
        const apart =
          ip.meta.namespace === namespace
            ? 'keep the two pods on different nodes (podAntiAffinity)'
            : 'run this pod on another node';
        return refusal(
          `${nameFor(namespace, 'pod', ip.meta, pod)} there has the same address and port, ${place}. Use another port, or ${apart}`,
        );
      }
    }
    return undefined;

    function refusal(cause: string): Refusal {
      const message = `The kubelet of node ${node} can't probe pod ${namespace}/${name}, because ${cause}, or use an exec probe.`;
      return { reason: 'AddressTaken', message };
    }
  }
}
