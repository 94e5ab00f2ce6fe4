// What the runner prepares for tests in guests.

import { readFileSync, writeFileSync } from 'node:fs';
import { guestKernel } from '../../../tools/guest-kernel/build.ts';
import { debianKernel } from '../../../tools/guest-kernel/debian.ts';
import type { Job } from './schedule.ts';
import { tierOf } from './tiers.ts';

const mapCount = '/proc/sys/vm/max_map_count';

/** Each page of a guest's process can be a mapping of the host, and a kube-apiserver in a guest has many pages. */
const enoughMappings = 1_048_576;

const hasServers = ({ files }: Job): boolean => files.some((path) => tierOf(path) === 'servers');

/** Gets the kernels that are missing. Raises vm.max_map_count until this process exits, if a guest will run a whole control plane. */
export async function prepareGuests(jobs: readonly Job[], log: (line: string) => void): Promise<void> {
  if (jobs.some(({ guest }) => guest === 'debian')) await debianKernel(log);
  const userMode = jobs.filter((job) => job.guest === 'uml' || hasServers(job));
  if (userMode.length > 0) await guestKernel(log);
  const before = readFileSync(mapCount, 'utf8').trim();
  if (!userMode.some((job) => job.realNodes || hasServers(job)) || Number(before) >= enoughMappings) return;
  log(`raising vm.max_map_count of this machine from ${before} to ${enoughMappings} until the tests end`);
  process.once('exit', () => writeFileSync(mapCount, before));
  writeFileSync(mapCount, String(enoughMappings));
}
