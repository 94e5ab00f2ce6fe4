// A program: replays the logs in a folder, once for each seed, and exits with 1 if it finds a difference.
//
//   node --import tsx test/walk/replay/main.ts FOLDER [SEED…]
import { outcomesIn } from './index.ts';

const [folder = '.', ...seeds] = process.argv.slice(2);
let hasDifferences = false;
for (const seed of seeds.length > 0 ? seeds : ['1'])
  for await (const [name, { transactions, comparisons, incremental, differences }] of outcomesIn(
    folder,
    Number(seed),
  )) {
    for (const line of differences) console.log(`${name}, ${line}`);
    console.log(
      `${name} with seed ${seed}: ${transactions} transactions, ${comparisons} comparisons, ${incremental} of them after purely incremental work, ${differences.length} differences`,
    );
    hasDifferences ||= differences.length > 0;
  }
process.exit(hasDifferences ? 1 : 0);
