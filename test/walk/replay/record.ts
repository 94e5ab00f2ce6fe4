// A program: stores the files nb.db and sb.db of a folder as the logs that the tests replay, up to the given numbers of transactions.
//
//   node --import tsx test/walk/replay/record.ts FOLDER [NORTHBOUND SOUTHBOUND]
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { recordedLogs } from './index.ts';
import { recordsIn } from './log.ts';

const [folder = '.', ...limits] = process.argv.slice(2);
for (const [index, name] of (['nb', 'sb'] as const).entries()) {
  const records = recordsIn(join(folder, `${name}.db`)).slice(0, 1 + Number(limits[index] ?? Infinity));
  const packed = brotliCompressSync(`${records.join('\n')}\n`);
  writeFileSync(recordedLogs[name], packed);
  console.log(`${recordedLogs[name]}: ${records.length - 1} transactions in ${packed.length} bytes`);
}
