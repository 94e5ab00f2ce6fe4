/** Remembers the relay ports of the exposed Services that this node serves. */
import { recentRelaysKey } from '../../../src/model/relays.ts';
import { serviceLinks } from '../../../src/node/node-links/node-links.ts';
import { currentRelays } from '../../../src/topology/services/relay-ports.ts';
import { RelayMemory } from '../../process/relay-memory.ts';
import type { Core, Task } from '../task.ts';

/** The task. */
export function recentRelays({ node, followed, facts }: Core): Task {
  const memory = new RelayMemory(facts('RecentRelays'));
  followed.add(
    'relay ports',
    (world) =>
      new Map(
        world
          .derive(serviceLinks, node)
          .filter(({ exposed }) => exposed.length > 0)
          .map(({ vpc }) => [
            recentRelaysKey(vpc, 'exposedServices'),
            world.derive(currentRelays, vpc, 'exposedServices'),
          ]),
      ),
    (lists) => memory.wantAll(lists),
  );
  return { stop: async () => memory.stop() };
}
