// What the runner prepares for tests in guests.
import { readFileSync, writeFileSync } from 'node:fs';
import { guestKernel } from '../../../tools/guest-kernel/build.ts';
import type { Job } from './schedule.ts';

const mapCount = '/proc/sys/vm/max_map_count';

/** Each page of a guest's process can be a mapping of the host, and a kube-apiserver in a guest has many pages. */
const enoughMappings = 1_048_576;

/** Compiles the kernel if it is missing. Raises vm.max_map_count until this process exits, if a guest will run a whole control plane. */
export async function prepareGuests(jobs: readonly Job[], log: (line: string) => void): Promise<void> {
  const guests = jobs.filter(({ guest }) => guest);
  if (guests.length > 0) await guestKernel(log);
  const before = readFileSync(mapCount, 'utf8').trim();
  if (!guests.some(({ realNodes }) => realNodes) || Number(before) >= enoughMappings) return;
  log(`raising vm.max_map_count of this machine from ${before} to ${enoughMappings} until the tests end`);
  process.once('exit', () => writeFileSync(mapCount, before));
  writeFileSync(mapCount, String(enoughMappings));
}
