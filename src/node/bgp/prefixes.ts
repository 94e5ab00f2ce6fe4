/** Which prefixes a node announces, as far as its fitness allows. */

import type { NodeNetworkBGPSession } from '../../api/index.ts';
import type { Family } from '../../net/address.ts';
import type { Derivation, World } from '../../store/store.ts';
import { entriesInForce } from '../../topology/bgp/announcements.ts';
import { carriesFamily, nodesOfPeer } from '../../topology/bgp/peers.ts';
import { offersOf } from '../../topology/bgp/prefixes.ts';
import { type AgentInputs, local } from '../facts.ts';
import { ownFitness } from '../health/own-fitness.ts';
import { healthCheckRelief, type Relief, reliefOf } from '../health/relief.ts';
import { routedPrefixesFor } from '../routed/routes.ts';
import { entriesOfSpeaker, nodeSpeaker } from './speaker.ts';

/** The prefixes of a node in all its sessions. The lists are sorted. */
export interface NodePrefixes {
  readonly wanted: readonly string[];
  /** Prefixes that other nodes take over. If the node announces one, it goes on for a few seconds. */
  readonly leaving: readonly string[];
  /** The nodes whose reports decide this. */
  readonly asked: readonly string[];
}

/** The search for a better node that announces an entry in one family, for any BGPPeer. `among` has the names of the eligible nodes, or is empty for all. */
const entryRelief: Derivation<AgentInputs, Relief, [node: string, entry: string, family: Family, among: string]> = {
  name: 'bgpEntryRelief',
  compute(world, node, id, family, among) {
    const eligible = among === '' ? undefined : new Set(among.split(' '));
    const peers = world
      .all('BGPPeer')
      .filter((name) => world.derive(entriesInForce, name).some((entry) => entry.id === id));
    const announces = (session: NodeNetworkBGPSession): boolean =>
      peers.includes(session.peer) && (session.announced ?? 0) > 0 && carriesFamily(world, session, family);
    return reliefOf(world, node, {
      duty: { isBalanced: true },
      candidates: () =>
        [...new Set(peers.flatMap((name) => world.derive(nodesOfPeer, name)))].filter(
          (name) => eligible?.has(name) ?? true,
        ),
      hasTakenOver: ({ bgp }) => bgp?.sessions.some(announces) === true,
    });
  },
};

/** Whether the better node lists a prefix in its report, which has room for only some. */
const isAnnouncedBy = (world: World<AgentInputs>, { state, asked }: Relief, prefix: string): boolean =>
  state === 'found' && world.get('Successor', asked.at(-1)!)?.report?.bgp?.prefixes?.includes(prefix) === true;

/** The prefixes of a node. It has none while its ovs-vswitchd has ended, which leaves no doubt. */
export const nodePrefixes: Derivation<AgentInputs, NodePrefixes> = {
  name: 'nodePrefixes',
  compute(world, node) {
    const speaker = world.derive(nodeSpeaker, node);
    if (!speaker || world.get('OpenVSwitch', local)?.switchEnded) return { wanted: [], leaving: [], asked: [] };
    const wanted = new Set<string>();
    const leaving = new Set<string>();
    const reliefs = new Set<Relief>();
    // Nodes see drains in one order. Two that break together see each other as healthy for a moment, so those always wait.
    const isDrained = ownFitness(world, node, { isBalanced: true }).grade === 'drained';
    for (const entry of entriesOfSpeaker(speaker)) {
      for (const prefix of routedPrefixesFor(world, node, entry)) wanted.add(prefix);
      for (const offer of offersOf(world, entry)) {
        if (offer.leaving?.includes(node)) leaving.add(offer.prefix);
        if (offer.nodes && !offer.nodes.includes(node)) continue;
        const relief =
          offer.nodes && !offer.isBalanced
            ? world.derive(healthCheckRelief, node, 'Local')
            : world.derive(entryRelief, node, entry.id, offer.network.family, offer.nodes?.join(' ') ?? '');
        reliefs.add(relief);
        if (isDrained && isAnnouncedBy(world, relief, offer.prefix)) continue;
        const isOnlyWay = offer.nodes?.length === 1;
        (relief.state === 'none' || isOnlyWay ? wanted : leaving).add(offer.prefix);
      }
    }
    return {
      wanted: [...wanted].sort(),
      leaving: [...leaving].filter((prefix) => !wanted.has(prefix)).sort(),
      asked: [...new Set([...reliefs].flatMap(({ asked }) => asked))].sort(),
    };
  },
};
