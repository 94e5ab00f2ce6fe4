// The logs and OVSDB databases of a failed test. A bed is often removed before its test is known to have failed, so every bed copies its files
// into the folder that SUBNETES_LOGS names. The process that made this folder deletes it again if nothing failed.
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';

const megabyte = 1 << 20;

/** Sizes are in bytes. A longer log loses its beginning, and a larger database is left out. */
export const limits = {
  log: 4 * megabyte,
  database: 32 * megabyte,
  bed: 128 * megabyte,
  all: 1024 * megabyte,
  days: 3,
};

/** The folders on the disk of a real node that have the logs of its pods, and the databases of the bundled OVN. */
const onDisk = ['var/log/pods', 'var/lib/subnetes'];

/** How many levels of folders are searched, below a bed's folder and below each of {@link onDisk}. */
const depth = 3;

/** Makes an empty folder for the logs of one test process, and deletes the folders of earlier runs that exceed the limits. */
export function newLogFolder(testFile: string, parent = join(tmpdir(), `subnetes-logs-${process.getuid?.()}`)): string {
  mkdirSync(parent, { recursive: true, mode: 0o700 });
  const folders = readdirSync(parent).flatMap((name) => {
    const path = join(parent, name);
    const changed = statSync(path, { throwIfNoEntry: false })?.mtimeMs;
    return changed === undefined ? [] : [{ path, changed }];
  });
  let total = 0;
  for (const { path, changed } of folders.sort((a, b) => b.changed - a.changed)) {
    const size = filesIn(path, Number.POSITIVE_INFINITY).reduce((sum, file) => sum + file.size, 0);
    total += size;
    // An empty folder belongs to a process that still runs.
    if ((size > 0 && total > limits.all) || Date.now() - changed > limits.days * 86_400_000) discard(path);
  }
  return mkdtempSync(join(parent, `${basename(testFile).replace(/\..*/, '')}-`));
}

/** Deletes the folder, unless a test has failed and the folder has files. Returns whether it stays. */
export function settleLogFolder(folder: string, hasFailed: boolean): boolean {
  const stays = hasFailed && existsSync(folder) && readdirSync(folder).length > 0;
  if (!stays) discard(folder);
  return stays;
}

/** Copies the logs and databases of a bed to `target`, unless the folder above that is gone. A failure to do so must not hide the test's own. */
export function copyLogs(bedFolder: string, target: string): void {
  if (!existsSync(dirname(target))) return;
  try {
    const files = filesIn(bedFolder, depth)
      .filter(({ path, size }) => path.endsWith('.log') || (path.endsWith('.db') && size <= limits.database))
      .map((file) => ({ ...file, length: file.path.endsWith('.log') ? Math.min(file.size, limits.log) : file.size }));
    let total = 0;
    for (const { path, size, length } of files.sort((a, b) => a.length - b.length)) {
      total += length;
      if (total > limits.bed) break;
      const bytes = unlessGone(() => read(path, size - length, length));
      if (bytes === undefined) continue;
      const copy = join(target, relative(bedFolder, path));
      mkdirSync(dirname(copy), { recursive: true });
      writeFileSync(copy, bytes);
    }
  } catch (error) {
    console.error(`the logs of ${bedFolder} could not be kept: ${error}`);
  }
}

const discard = (folder: string): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });

function filesIn(folder: string, levels: number): readonly { readonly path: string; readonly size: number }[] {
  return (unlessGone(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isFile()) return [{ path, size: statSync(path, { throwIfNoEntry: false })?.size ?? 0 }];
    if (!entry.isDirectory() || levels === 1) return [];
    return entry.name === 'disk'
      ? onDisk.flatMap((part) => filesIn(join(path, part), depth))
      : filesIn(path, levels - 1);
  });
}

function read(path: string, from: number, length: number): Buffer {
  const file = openSync(path, 'r');
  try {
    const bytes = Buffer.allocUnsafe(length);
    return bytes.subarray(0, readSync(file, bytes, 0, length, from));
  } finally {
    closeSync(file);
  }
}

/** A kubelet removes the logs of deleted pods at any time, and another process may be removing the same bed. */
function unlessGone<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
