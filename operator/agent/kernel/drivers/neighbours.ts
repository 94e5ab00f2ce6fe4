/** Questions to neighbours (ip-neighbour(8)). They leave no object that the agent must keep. */
import { batchText } from '../../../../src/kernel/batch.ts';
import { parseList } from '../../../../src/kernel/listings.ts';
import { NetnsRunner } from '../netns.ts';
import { netnsPath } from './netns.ts';

/** An interface, and the name of its namespace unless that is the node's own. */
export type Asker = { readonly netns?: string | undefined; readonly device: string };

const placeOf = async ({ netns }: Asker): Promise<NetnsRunner> => new NetnsRunner(netns && (await netnsPath(netns)));

/** The MAC addresses of those who have answered on an interface, by address. */
export async function answersOn(asker: Asker): Promise<ReadonlyMap<string, string>> {
  const json = await (await placeOf(asker)).run('ip', ['-j', 'neigh', 'show', 'dev', asker.device]);
  const all = parseList<{ readonly dst: string; readonly lladdr?: string }>(json);
  return new Map(all.flatMap(({ dst, lladdr }) => (lladdr === undefined ? [] : [[dst, lladdr] as const])));
}

const unresolved = ({ device }: Asker, address: string) => ['neigh', 'replace', address, 'dev', device, 'nud', 'none'];

async function runBatch(asker: Asker, commands: readonly (readonly string[])[]): Promise<void> {
  await (await placeOf(asker)).run('ip', ['-batch', '-'], { input: batchText(commands) });
}

/** Has the kernel forget all earlier answers on an interface, and ask for addresses. */
export const askFor = (asker: Asker, addresses: readonly string[]): Promise<void> =>
  runBatch(asker, [
    ['neigh', 'flush', 'dev', asker.device],
    ...addresses.map((each) => [...unresolved(asker, each), 'use']),
  ]);

/** Has the kernel ask now for the addresses that have not answered on an interface, and returns those that are still silent. */
export async function solicit(asker: Asker, addresses: readonly string[]): Promise<readonly string[]> {
  const readSilent = () => answersOn(asker).then((answers) => addresses.filter((each) => !answers.has(each)));
  const silent = await readSilent();
  if (silent.length === 0) return silent;
  // The kernel repeats an unanswered solicitation only after a second. Resetting the entry allows a new one, and keeps the queued packets.
  await runBatch(
    asker,
    silent.flatMap((each) => [unresolved(asker, each), [...unresolved(asker, each), 'use']]),
  );
  return readSilent();
}
