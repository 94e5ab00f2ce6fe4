/**
 * ProviderNetworks on the nodes: which NIC connects a node, and which ProviderNetwork gets a NIC that several want.
 * This is decided for each node, so a mistake about one node leaves the others connected.
 */

import { createHash } from 'node:crypto';
import type { NodeNetworkProviderNetwork } from '../../api/index.ts';
import type { Inputs, NodeNetworkFacts } from '../../model/facts.ts';
import { selects } from '../../model/kubernetes/selector.ts';
import { ownNodes } from '../../model/own-nodes.ts';
import { integrationBridge } from '../../model/port-names.ts';
import { byAge } from '../../model/precedence.ts';
import { isRoutedNetwork } from '../../model/routed.ts';
import type { Derivation, World } from '../../store/store.ts';

/** Longest name of an interface, in characters (Linux: IFNAMSIZ less the final zero). */
const LONGEST_NAME = 15;

/** The wanted connection of one node to a ProviderNetwork. */
export interface Uplink {
  readonly network: string;
  /** The node's NIC. */
  readonly interface: string;
  /** Whether the node keeps the NIC. */
  readonly shared: boolean;
  /** Name of its bridge. */
  readonly bridge: string;
  /** MTU of NIC and bridge in bytes; `undefined` leaves the NIC's own. */
  readonly mtu: number | undefined;
  /** The ProviderNetwork that uses this NIC on this node, if it is another one. */
  readonly takenBy: string | undefined;
  /** Changes with the object, so that a connection that was rolled back is tried again. */
  readonly revision: string;
}

/** A node that a ProviderNetwork selects, and the state that its agent reports. */
export interface ProviderNode {
  readonly node: string;
  readonly interface: string;
  readonly takenBy: string | undefined;
  /** The state that the agent reports; `undefined` before its first report about this NIC. */
  readonly state: NodeNetworkProviderNetwork['state'];
  readonly message: string;
}

/**
 * The name of a ProviderNetwork's bridge on every node: `br-` and its name, or a hash if that is too long or reserved.
 */
export function bridgeName(network: string): string {
  const plain = `br-${network}`;
  if (plain.length <= LONGEST_NAME && plain !== integrationBridge) return plain;
  return `br-${createHash('sha256')
    .update(network)
    .digest('hex')
    .slice(0, LONGEST_NAME - 3)}`;
}

/** The veth pair of a routed ProviderNetwork on every node: `port` takes the place of the NIC, and `own` leads into the node's routing. */
export function routedLinks(network: string): { readonly own: string; readonly port: string } {
  const hash = createHash('sha256').update(network).digest('hex').slice(0, 11);
  return { own: `sr${hash}`, port: `sp${hash}` };
}

/** The uplinks of a node, by name of the ProviderNetwork; `undefined` while the Node is not known. */
export const uplinksOfNode: Derivation<Inputs, readonly Uplink[] | undefined> = {
  name: 'uplinksOfNode',
  compute(world, name) {
    const node = world.get('Node', name);
    if (!node) return undefined;
    const own = world.get('NodeNetwork', name);
    const claims = world.all('ProviderNetwork').flatMap((network) => {
      const facts = world.get('ProviderNetwork', network)!;
      const card = cardOf(world, facts, own, node.labels);
      return card === undefined ? [] : [{ facts, card, incumbent: holds(own, network, card.interface) }];
    });
    const holders = new Map<string, string>();
    const inOrder = [...claims].sort((a, b) => Number(b.incumbent) - Number(a.incumbent) || byAge(a.facts, b.facts));
    for (const { facts, card } of inOrder)
      if (!holders.has(card.interface)) holders.set(card.interface, facts.meta.name);
    return claims.map(({ facts: { meta, spec }, card }): Uplink => {
      const holder = holders.get(card.interface);
      return {
        network: meta.name,
        interface: card.interface,
        shared: card.shared === true,
        bridge: bridgeName(meta.name),
        mtu: spec.mtu,
        takenBy: holder === meta.name ? undefined : holder,
        revision: `${meta.uid}/${meta.generation}`,
      };
    });
  },
};

/** The nodes that a ProviderNetwork selects, sorted. */
export const providerNodes: Derivation<Inputs, readonly ProviderNode[]> = {
  name: 'providerNodes',
  compute: (world, network) =>
    world.derive(ownNodes, '').flatMap((node) => {
      const uplink = world.derive(uplinksOfNode, node)?.find((each) => each.network === network);
      if (!uplink) return [];
      const said = world
        .get('NodeNetwork', node)
        ?.providerNetworks.find((each) => each.name === network && each.interface === uplink.interface);
      return [
        {
          node,
          interface: uplink.interface,
          takenBy: uplink.takenBy,
          state: said?.state,
          message: said?.message ?? '',
        },
      ];
    }),
};

/** The nodes that are connected to a ProviderNetwork, sorted. */
export function connectedNodes(world: World<Inputs>, network: string): readonly string[] {
  return world.derive(providerNodes, network).flatMap(({ node, state }) => (state === 'Ready' ? [node] : []));
}

/**
 * The NIC that connects a node to a ProviderNetwork: from the NodeNetwork, else from the first entry that selects the
 * node.
 */
function cardOf(
  world: World<Inputs>,
  { meta, spec }: Inputs['ProviderNetwork'],
  own: NodeNetworkFacts | undefined,
  labels: Readonly<Record<string, string>>,
): { readonly interface: string; readonly shared?: boolean } | undefined {
  const entry = spec.uplinks.find(({ nodeSelector }) => selects(nodeSelector ?? {}, labels));
  if (isRoutedNetwork(world, meta.name)) return entry && { interface: routedLinks(meta.name).port };
  const override = own?.spec.providerNetworks?.find(({ name }) => name === meta.name);
  return override ?? (entry?.interface === undefined ? undefined : { ...entry, interface: entry.interface });
}

/**
 * Whether a ProviderNetwork already uses this NIC of the node. The condition Accepted can't tell, because it is about
 * all nodes.
 */
function holds(own: NodeNetworkFacts | undefined, network: string, nic: string): boolean {
  const said = own?.providerNetworks.find(({ name }) => name === network);
  return said !== undefined && said.interface === nic && said.state !== 'InterfaceInUse';
}
