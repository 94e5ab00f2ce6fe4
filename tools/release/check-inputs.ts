// Stops a release before it compiles anything, if a locked package lacks a security update or can't be had.
import { debianInputs } from '../lock/debian.ts';
import { machineArchives } from '../lock/debian-archives.ts';
import { DebianIndex } from '../lock/debian-index.ts';
import { requireSecurityUpdates, variantsOf } from '../lock/debian-update.ts';
import { readLock } from '../lock/lock-file.ts';
import { debianSets } from '../lock/wanted.ts';

try {
  await requireSecurityUpdates(readLock(), debianSets, new DebianIndex(await machineArchives()));
  for (const { name, set, architecture } of variantsOf(debianSets))
    if (set.isReleased || set.isSource) await debianInputs().fetch(name, architecture, console.log);
} catch (error) {
  console.error(`make release: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
}
