// Nothing may be left after all steps are undone.
import { chassisMacsKey } from '../../../src/node/ownership.ts';
import { priorities, tables } from '../../../src/openflow/ids.ts';
import { listNetns } from '../../support/bed/bed-ledger.ts';
import { difference, type Inventory, type InventoryDifference, inventory } from '../../support/expect/inventory.ts';
import { openFlow, southboundOf, withoutZones } from '../../support/recomputation/dumps.ts';
import { isNeighbourFlow } from '../../support/recomputation/harmless.ts';
import type { Journal } from '../journal.ts';
import type { Stage } from '../stage/stage.ts';
import { checkHistory } from './history.ts';
import { persistent } from './packets.ts';

/** The flows with which an agent returns replies through its node. */
const isReplyFlow = (line: string): boolean =>
  [
    `priority=${priorities.trackReplies},`,
    `priority=${priorities.skipTracking},`,
    `table=${tables.trackedReplies},`,
  ].some((start) => line.startsWith(start));

export async function takeInventory({ cluster, ovn }: Stage): Promise<Inventory> {
  const { lines, datapaths } = southboundOf(await ovn.southbound.dump());
  const flows = await Promise.all(
    cluster.bed.nodes.map(async (node) => {
      const own = (await openFlow(node, datapaths)).filter((flow) => !isNeighbourFlow(flow));
      return [`${node.name} flows`, own.map(withoutZones)] as const;
    }),
  );
  const namespaces = (await listNetns()).filter((name) => name.startsWith(cluster.bed.prefix));
  // The default Vpc's router learns the addresses of the nodes, and keeps them.
  const rest = [...(await inventory(cluster))].filter(([kind]) => !/OpenFlow flows|MAC_Binding/.test(kind));
  return new Map([...rest, ['southbound', lines], ...flows, ['network namespaces', namespaces]]);
}

/** @param first the inventory before the first step */
export async function checkResidue(stage: Stage, journal: Journal, first: Inventory): Promise<void> {
  await stage.clear();
  journal.report('quiescence', await stage.settle());
  // An agent that deletes its flows during the next check would count as a fault of OVN. Flows that stay are reported below.
  await persistent(async () =>
    difference(first, await takeInventory(stage)).flatMap(({ left }) => left.filter(isReplyFlow)),
  );
  // OVN keeps the flows of a Subnet whose last pod has left until it recomputes. This check recomputes, and reports any harmful difference.
  await checkHistory(stage, journal, true);
  // A node that joins again gets other addresses, keys and port numbers, so only the amount of each kind of thing can be compared.
  const matters = ({ lost, left }: InventoryDifference): boolean =>
    !stage.nodes.hasRejoined || lost.length !== left.length;
  const lines = await persistent(async () =>
    difference(first, await takeInventory(stage))
      .filter(matters)
      .flatMap(({ kind, lost, left }) => [
        ...lost.map((each) => `lost ${kind}: ${each}`),
        // The agent shares this setting with other programs, so it empties the value and keeps the key.
        ...left.filter((each) => each !== `${chassisMacsKey} `).map((each) => `left ${kind}: ${each}`),
      ]),
  );
  journal.report('residue', lines);
}
