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

/** Has the kernel ask for addresses. @param forgets whether it forgets all earlier answers first */
export async function askFor(asker: Asker, addresses: readonly string[], forgets = false): Promise<void> {
  const input = batchText([
    ...(forgets ? [['neigh', 'flush', 'dev', asker.device]] : []),
    ...addresses.map((each) => ['neigh', 'replace', each, 'dev', asker.device, 'nud', 'none', 'use']),
  ]);
  await (await placeOf(asker)).run('ip', ['-batch', '-'], { input });
}

/** Returns the addresses that have not answered on an interface, and has the kernel ask for them. */
export async function solicit(asker: Asker, addresses: readonly string[]): Promise<readonly string[]> {
  const answers = await answersOn(asker);
  const silent = addresses.filter((each) => !answers.has(each));
  if (silent.length > 0) await askFor(asker, silent);
  return silent;
}
