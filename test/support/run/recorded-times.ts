// How long each test file took, kept in the user's cache so that the next run starts the longest first. The committed times.json is
// for machines without such a record. To renew it, copy the file from the cache after "make test".

import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { cachePath } from '../../../tools/cached-folder.ts';
import committed from './times.json' with { type: 'json' };

/** "make test-all" has a record of its own: some files take many times as long there. */
const fileOf = (full: boolean): string => cachePath(`test${full ? '-all' : ''}-times.json`);

const crossings = 'test/e2e/extended/crossings.test.ts';
const damage = 'test/integration/extended/operator/agent/kernel/alone/damage.test.ts';
const simulation = 'test/integration/simulation/simulation.test.ts';

/** Seconds by the path of a test file. */
export type Times = Readonly<Record<string, number>>;

/** The recorded times of this machine, and the committed ones for files that never ran here. */
export function recordedTimes(full: boolean): Times {
  // "make test-all" tries more cases in these files. If they started late, they would end long after all other tests.
  const defaults = full
    ? {
        ...committed,
        [simulation]: 30 * committed[simulation],
        [crossings]: 10 * committed[crossings],
        [damage]: 5 * committed[damage],
      }
    : committed;
  try {
    return { ...defaults, ...(JSON.parse(readFileSync(fileOf(full), 'utf8')) as Times) };
  } catch {
    // There is no record yet, or a crash damaged it. Only the order of the files depends on it.
    return defaults;
  }
}

/** Adds times to the record. */
export function recordTimes(full: boolean, times: Times): void {
  const file = fileOf(full);
  const all = Object.entries({ ...recordedTimes(full), ...times }).sort(([a], [b]) => (a < b ? -1 : 1));
  mkdirSync(dirname(file), { recursive: true });
  const temporary = `${file}.${process.pid}`;
  writeFileSync(temporary, `${JSON.stringify(Object.fromEntries(all), undefined, 2)}\n`);
  renameSync(temporary, file);
}
