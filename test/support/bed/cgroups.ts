// Control groups of a bed's machines: one child of the caller's own group in each hierarchy, so that the kubelets of several nodes do
// not meet in /kubepods and everything stays under the caller's own limits. Machines get the hierarchies that this machine has: those of
// version 1, the one of version 2, or both.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The root of all hierarchies. */
export const cgroupRoot = '/sys/fs/cgroup';

/** One hierarchy, cgroups(7), /proc/PID/cgroup. */
export interface CgroupHierarchy {
  /** Its controllers as they are mounted: `cpu`, `cpu,cpuacct`, `name=systemd`; empty for version 2. */
  readonly controllers: string;
  /** Folder below {@link cgroupRoot}; empty on a machine with version 2 alone. */
  readonly folder: string;
  /** The group below which machines get theirs, as an absolute path. */
  readonly own: string;
}

/** The hierarchies of this machine. */
export function cgroupHierarchies(): readonly CgroupHierarchy[] {
  const lines = readFileSync('/proc/self/cgroup', 'utf8').trim().split('\n');
  const all = lines.map((line) => {
    const [, controllers = '', ...path] = line.split(':');
    const folder = controllers === '' ? 'unified' : controllers.replace(/^name=/, '');
    return { controllers, folder, own: join(cgroupRoot, folder, path.join(':')) };
  });
  if (all.length > 1) return all.filter(({ controllers, own }) => controllers !== '' || existsSync(own));
  // With version 2 alone, only the root can both hold processes and pass controllers to its children.
  return [{ controllers: '', folder: '', own: cgroupRoot }];
}

/**
 * Makes a group in one hierarchy.
 * @returns its path
 */
export function makeCgroup(hierarchy: CgroupHierarchy, name: string): string {
  const path = join(hierarchy.own, name);
  mkdirSync(path, { recursive: true });
  if (hierarchy.controllers.split(',').includes('cpuset')) {
    // These are empty in a new group, and no process can join it until they are set: cpuset(7).
    for (const file of ['cpuset.cpus', 'cpuset.mems'])
      writeFileSync(join(path, file), readFileSync(join(dirname(path), file)));
  }
  if (hierarchy.folder === '') {
    const controllers = readFileSync(join(hierarchy.own, 'cgroup.controllers'), 'utf8').match(/\S+/g) ?? [];
    writeFileSync(join(hierarchy.own, 'cgroup.subtree_control'), controllers.map((name) => `+${name}`).join(' '));
  }
  return path;
}

/**
 * Moves all processes of a version 2 group into a new child, as a service manager does. The group can then pass its controllers on.
 * @returns the path of the child
 */
export function vacateCgroup(path: string): string {
  const child = join(path, 'init.scope');
  mkdirSync(child);
  for (const pid of readFileSync(join(path, 'cgroup.procs'), 'utf8').match(/\d+/g) ?? [])
    writeFileSync(join(child, 'cgroup.procs'), pid);
  return child;
}

/**
 * Removes a group and all below it.
 * @returns false when something still lives in it: a process that was killed leaves its group a little later
 */
export function removeCgroup(path: string): boolean {
  if (!existsSync(path)) return true;
  try {
    for (const entry of readdirSync(path, { withFileTypes: true })) {
      if (entry.isDirectory()) removeCgroup(join(path, entry.name));
    }
    rmdirSync(path);
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return true;
    if (code === 'EBUSY' || code === 'ENOTEMPTY') return false;
    throw error;
  }
}

/** The argument array that runs a program inside groups: a shell that joins them and then becomes the program. */
export function inCgroups(paths: readonly string[], command: readonly string[]): readonly string[] {
  // The text is constant; everything that varies comes as an argument.
  const join = 'while [ "$1" != -- ]; do echo $$ > "$1/cgroup.procs" || exit 1; shift; done; shift; exec "$@"';
  return ['/bin/sh', '-c', join, 'sh', ...paths, '--', ...command];
}
