// Replays the logs of a cluster's OVN databases into new daemons. docs/contribute/random-walk.md describes the replays.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { controllerPlan } from './controller.ts';
import { transactionsIn } from './log.ts';
import { nodesIn } from './node-history.ts';
import { northdPlan } from './northd.ts';
import { type Outcome, replay } from './replay.ts';

/** The logs that the tests replay. record.ts writes them. */
export const recordedLogs = {
  nb: fileURLToPath(new URL('logs/nb.db.br', import.meta.url)),
  sb: fileURLToPath(new URL('logs/sb.db.br', import.meta.url)),
} as const;

export const replayNorthbound = (file: string, seed: number): Promise<Outcome> =>
  replay(northdPlan(transactionsIn(file)), seed);

/** The seed also chooses the node. With 1 it is the busiest. */
export function replaySouthbound(file: string, seed: number): Promise<Outcome> {
  const log = transactionsIn(file);
  const nodes = nodesIn(log);
  if (nodes.length === 0) throw new Error(`no node has registered in ${file}`);
  return replay(controllerPlan(log, nodes.at((seed - 1) % nodes.length)!), seed);
}

/** Replays the files `nb*.db` and `sb*.db` of a folder. A server compacts its log now and then, so a long run has several of each. */
export async function* outcomesIn(folder: string, seed: number): AsyncIterable<readonly [string, Outcome]> {
  const names = readdirSync(folder).filter((name) => /^[ns]b.*\.db(\.br)?$/.test(name));
  if (names.length === 0) throw new Error(`${folder} has no nb.db and no sb.db`);
  for (const name of names.sort())
    yield [name, await (name.startsWith('nb') ? replayNorthbound : replaySouthbound)(join(folder, name), seed)];
}

/** The differences of all replays of a folder. */
export async function replayLogs(folder: string, seed: number): Promise<readonly string[]> {
  const lines: string[] = [];
  for await (const [name, { differences }] of outcomesIn(folder, seed))
    for (const line of differences) lines.push(`${name}, ${line}`);
  return lines;
}
