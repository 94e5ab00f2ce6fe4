// A program: replays the files nb*.db and sb*.db of a folder, once for each seed, and exits with 1 if it finds a difference.
//
//   node --import tsx test/walk/replay/main.ts FOLDER [SEED…]
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { replayNorthbound, replaySouthbound } from './index.ts';

function refuse(problem: string): never {
  console.error(`${problem} Name a walk's folder and some seeds, such as: dist/walk/7 1 2 3`);
  process.exit(2);
}

const [folder = '.', ...seeds] = process.argv.slice(2);
const isFolder = statSync(folder, { throwIfNoEntry: false })?.isDirectory();
const names = (isFolder ? readdirSync(folder) : []).filter((name) => /^[ns]b.*\.db(\.br)?$/.test(name));
if (names.length === 0) refuse(`${folder} is not a folder with nb.db or sb.db.`);
for (const seed of seeds)
  if (!/^\d{1,9}$/.test(seed)) refuse(`The seed ${seed} is not a whole number of up to 9 digits.`);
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
