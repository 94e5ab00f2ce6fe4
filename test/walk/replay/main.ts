// A program: replays the files nb*.db and sb*.db of a folder, once for each seed, and exits with 1 if it finds a difference.
//
//   node --import tsx test/walk/replay/main.ts FOLDER [SEED…]
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { replayNorthbound, replaySouthbound } from './index.ts';

const [folder = '.', ...seeds] = process.argv.slice(2);
const names = readdirSync(folder).filter((name) => /^[ns]b.*\.db(\.br)?$/.test(name));
if (names.length === 0) throw new Error(`${folder} has no nb.db and no sb.db`);
let hasDifferences = false;
for (const seed of seeds.length > 0 ? seeds : ['1'])
  for (const name of names) {
    const replay = name.startsWith('nb') ? replayNorthbound : replaySouthbound;
    const { transactions, comparisons, incremental, differences } = await replay(join(folder, name), Number(seed));
    for (const line of differences) console.log(`${name}, ${line}`);
    console.log(
      `${name} with seed ${seed}: ${transactions} transactions, ${comparisons} comparisons, ${incremental} of them after incremental work, ${differences.length} differences`,
    );
    hasDifferences ||= differences.length > 0;
  }
process.exit(hasDifferences ? 1 : 0);
