// The two ways to get another project's programs into the cache: from conda-forge, or compiled from a pinned Go module.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../command.ts';
import { fetchedOnce } from '../download.ts';
import { type GoModule, type GoProgram, goPrograms } from '../go-build.ts';
import { condaFolder, condaForge } from '../lock/conda.ts';
import type { CondaSetName } from '../lock/wanted.ts';

/** Returns the folder that holds a project's programs, and fetches or compiles them first if they are missing. */
export type ProgramSource = (log: (line: string) => void) => Promise<string>;

const moduleFolder = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** Programs of a set in tools/lock/wanted.ts, in the versions that inputs.lock records. */
export const fromConda =
  (set: CondaSetName, programs: readonly string[]): ProgramSource =>
  async (log) => {
    const folder = await fetchedOnce(set, condaFolder(set), condaForge(set, programs), log);
    if (folder === undefined)
      throw new Error(`${set} comes from conda-forge: put micromamba into PATH, and check that it reaches the channel`);
    return folder;
  };

/** A Go module in a folder beside this file, whose go.mod and go.sum pin a project. */
export interface PinnedModule extends Pick<GoModule, 'patience' | 'variables'> {
  /** Name of the folder. */
  readonly name: string;
  /** Path of the project's own module, whose version is printed. */
  readonly project: string;
  readonly programs: readonly GoProgram[];
}

/** Programs that are compiled with the flags of all our Go builds, so that they share Go's build cache. */
export const fromGoModule =
  ({ name, project, programs, ...options }: PinnedModule): ProgramSource =>
  async (log) => {
    const folder = moduleFolder(name);
    const version = await pinnedVersion(folder, project);
    const [first] = await goPrograms({ ...options, folder, cache: `neighbours/${name}`, version }, programs, log);
    if (first === undefined) throw new Error(`tools/neighbours/${name} names no program`);
    return dirname(first);
  };

/** The read-only source folder of a module that the go.mod in the folder `name` pins, for the project's CRDs and manifests. */
export async function moduleSources(name: string, project: string): Promise<string> {
  const options = { cwd: moduleFolder(name), env: { GOFLAGS: '' }, timeout: 600_000 };
  const { stdout } = await run('go', ['mod', 'download', '-json', project], options);
  return (JSON.parse(stdout) as { readonly Dir: string }).Dir;
}

async function pinnedVersion(folder: string, project: string): Promise<string> {
  for (const line of (await readFile(join(folder, 'go.mod'), 'utf8')).split('\n')) {
    const [path, version] = line
      .trim()
      .replace(/^require /, '')
      .split(' ');
    if (path === project && version?.startsWith('v')) return version;
  }
  throw new Error(`${folder}/go.mod does not require ${project}`);
}
