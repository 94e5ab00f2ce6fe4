/** What an agent reports of its links to other clusters. It follows from what Open vSwitch and the kernel have. */
import type { NodeNetworkBorder, NodeNetworkPeering } from '../../api/index.ts';
import { wireGuardNote } from '../../kernel/wireguard.ts';
import type { World } from '../../store/store.ts';
import { type AgentInputs, local } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';
import { borderLinks, tunnelName } from './bridges.ts';
import { borderDeviceOwner, encryptsLinks } from './kernel.ts';

/** Entries of `peerings`, and characters of `problem`. */
const [MOST_PEERINGS, LONGEST_PROBLEM] = [256, 1024];

/** Every field is present, so that a merge patch removes those without a value. */
type Report = { readonly [field in keyof NodeNetworkBorder]-?: NodeNetworkBorder[field] | undefined };

/** `NodeNetwork.status.border`; `undefined` unless the node is a border node. */
export function borderReport(world: World<AgentInputs>, node: string): Report | undefined {
  const links = world.derive(borderLinks, node);
  if (links.length === 0) return undefined;
  const before = world.get('NodeNetwork', node)?.border;
  const peerings = links.flatMap((link): readonly NodeNetworkPeering[] => {
    const seen = world.get('BorderBridge', link.bridge);
    // Unknown is not absent: the link would leave the node for every restart of its agent or its database.
    if (!world.get('OpenVSwitch', local)?.connected)
      return before?.peerings.filter(({ name }) => name === link.peering) ?? [];
    if (!seen) return [];
    const reached = link.tunnel.remotes
      .map(({ address }) => address)
      .filter((each) => seen.up.includes(tunnelName(link, each)));
    return [
      {
        name: link.peering,
        reached,
        ...(seen.isClear ? { clear: true } : {}),
        ...(seen.isSettled ? { settled: true } : {}),
      },
    ];
  });
  const isEncrypted = encryptsLinks(world, node);
  const problem = isEncrypted ? world.get('Kernel', borderDeviceOwner)?.problem : undefined;
  return {
    publicKey: isEncrypted ? (world.get('BorderKey', local) ?? before)?.publicKey : undefined,
    problem: problem && wireGuardNote(problem).slice(0, LONGEST_PROBLEM),
    peerings: peerings.slice(0, MOST_PEERINGS),
  };
}

/** The controller judges the links by this report. */
export const clustersHealth: NodeFeature = { status: (world, node) => ({ border: borderReport(world, node) }) };
