/** Ends the flows that a node link still sends to a removed endpoint of a cluster Service. */
import { kernelSelector } from '../../../src/kernel/connections.ts';
import { type BalancedPort, missesEndpoints } from '../../../src/node/node-links/link-endpoints.ts';
import { nodeLinks } from '../../../src/node/node-links/node-links.ts';
import { equal } from '../../../src/store/equal.ts';
import { Sweeps } from '../connections/sweeps.ts';
import { deleteEach, kernelConnections } from '../connections/tables.ts';
import { settleEach } from '../host/retrigger.ts';
import { netnsPath } from '../kernel/drivers/netns.ts';
import { deleteFlows } from '../services/delete-flows.ts';
import type { Core, Task } from '../task.ts';

/** The task. It has work only where links choose endpoints themselves. */
export function staleLinkFlows({ node, followed, log }: Core): Task {
  let current: ReadonlyMap<string, readonly BalancedPort[]> = new Map();
  const sweeps = new Sweeps<string>(async (vpcs, signal) => {
    let deleted = 0;
    await settleEach(new Set(vpcs), async (vpc) => {
      if (!current.has(vpc)) return;
      const enter = ['nsenter', `--net=${await netnsPath(vpc)}`];
      const connections = [...(await kernelConnections([], enter))];
      const stale = connections.filter((each) => missesEndpoints(current.get(vpc) ?? [], each));
      deleted += stale.length;
      await deleteEach(stale.map(kernelSelector), (selector) => deleteFlows(selector, enter), signal);
    });
    return deleted > 0 ? 'suspected' : 'nothing';
  }, log);
  followed.add(
    'endpoints of node links',
    (world) =>
      new Map(world.derive(nodeLinks, node).flatMap(({ vpc, balanced }) => (balanced ? [[vpc, balanced]] : []))),
    (links) => {
      for (const [vpc, ports] of links) if (!equal(ports, current.get(vpc))) sweeps.add(vpc);
      current = links;
    },
  );
  return { stop: () => sweeps.stop() };
}
