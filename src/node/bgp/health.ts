/** The health of a node's BGP sessions. */
import { local } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';

/** Until the agent has looked at its speaker, the earlier report stands, because it decides conflicts between BGPPeers. */
export const bgpHealth: NodeFeature = {
  status(world, node) {
    const speaker = world.get('BGP', local);
    return { bgp: speaker ? speaker.status : world.get('NodeNetwork', node)?.bgp };
  },
};
