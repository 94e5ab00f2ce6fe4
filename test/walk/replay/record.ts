// A program: stores a part of a database's log as the one that the tests replay. The transactions before FIRST are merged into one.
//
//   node --import tsx test/walk/replay/record.ts FOLDER/nb.db|FOLDER/sb.db FIRST LAST
import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import type { Row } from '../../support/recomputation/dumps.ts';
import { recordedLogs, recordsIn, rowOf, transactionsIn } from './log.ts';

const [file = '', ...range] = process.argv.slice(2);
const [first = 0, last = 0] = range.map(Number);
const target = new Map(Object.entries(recordedLogs)).get(basename(file).slice(0, 2));
if (target === undefined || !(first >= 2 && last >= first))
  throw new Error('give the path of nb.db or sb.db, and the numbers of the first and the last transaction, from 2');

const merged: Record<string, Record<string, Row>> = {};
for (const { changes } of transactionsIn(file).slice(0, first - 1))
  for (const change of changes) {
    merged[change.table] ??= {};
    if (change.written) merged[change.table]![change.id] = rowOf(change);
    else delete merged[change.table]![change.id];
  }
const records = recordsIn(file);
const kept = records.slice(first, last + 1);
const packed = brotliCompressSync(`${[records[0], JSON.stringify(merged), ...kept].join('\n')}\n`);
writeFileSync(target, packed);
console.log(`${target}: ${kept.length + 1} transactions in ${packed.length} bytes`);
