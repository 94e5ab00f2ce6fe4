// "make lock": writes the newest versions that fit wanted.ts into inputs.lock. Arguments choose sets by name; "node" is Node.js.
import { writeFile } from 'node:fs/promises';
import { resolveConda } from './conda.ts';
import { machineArchives } from './debian-archives.ts';
import { DebianIndex } from './debian-index.ts';
import { updateDebian } from './debian-update.ts';
import { formatLock, type LockedSet, lockPath, readLock } from './lock-file.ts';
import { resolveNode } from './node.ts';
import { condaSets, debianSets } from './wanted.ts';

async function update(chosen: readonly string[]): Promise<void> {
  const names = [...Object.keys(debianSets), ...Object.keys(condaSets), 'node'];
  const unknown = chosen.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`${unknown} is not known; choose among ${names.join(', ')}`);
  const isChosen = (name: string): boolean => chosen.length === 0 || chosen.includes(name);

  const old = readLock();
  const conda: Record<string, LockedSet> = {};
  for (const [name, specs] of Object.entries(condaSets)) {
    const locked = isChosen(name) ? await resolveConda(specs) : old.conda[name];
    if (locked !== undefined) conda[name] = locked;
  }
  const npm = isChosen('node') ? await resolveNode() : old.npm;
  const index = new DebianIndex(await machineArchives());
  const lock = await updateDebian({ ...old, npm, conda }, debianSets, index, console.log, isChosen);
  await writeFile(lockPath, formatLock(lock));
}

await update(process.argv.slice(2)).catch((error: unknown) => {
  console.error(`make lock: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
});
