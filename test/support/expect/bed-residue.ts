// What a test bed may leave nowhere on this machine when it is gone.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startTimeOf } from '../../../tools/process-start-time.ts';
import { listNetns, type ProcessIdentity } from '../bed/bed-ledger.ts';
import { cgroupHierarchies } from '../bed/cgroups.ts';

/** Everything that a bed has started, by its state folder. With start times, because a busy machine uses each process id again within minutes. */
export function startedBy(directory: string): readonly ProcessIdentity[] {
  const lines = readFileSync(`${directory}/manifest.jsonl`, 'utf8').trimEnd().split('\n');
  return lines.flatMap((line) => {
    const entry = JSON.parse(line) as { kind: string; process?: ProcessIdentity };
    return entry.kind === 'process' && entry.process !== undefined ? [entry.process] : [];
  });
}

/** Proves that the state folder, the network namespaces, the control groups and these processes are gone. */
export async function assertNothingLeft(
  bed: { readonly directory: string; readonly prefix: string },
  started: readonly ProcessIdentity[],
): Promise<void> {
  assert.equal(existsSync(bed.directory), false, 'the state folder is gone');
  assert.deepEqual(
    (await listNetns()).filter((name) => name.startsWith(bed.prefix)),
    [],
    'no namespace is left',
  );
  const groups = cgroupHierarchies().flatMap(({ own }) => readdirSync(own).map((name) => join(own, name)));
  assert.deepEqual(
    groups.filter((path) => path.includes(bed.prefix)),
    [],
    'no control group is left',
  );
  assert.ok(started.length > 0);
  assert.deepEqual(
    started.filter(({ pid, startTime }) => startTimeOf(pid) === startTime),
    [],
    'no process is left',
  );
}
