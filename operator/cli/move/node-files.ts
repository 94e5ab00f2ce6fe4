// Runs in a pod of "subnetes move" on the node: reads or changes the files by which the container runtime chooses the network.
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** What the command asks. Folders have the node's paths. */
export interface FileTask {
  /** Absent: it only looks. */
  readonly to?: 'Flannel' | 'Subnetes';
  readonly configurations: string;
  /** Name of our file there. */
  readonly own: string;
  /** Where the plugin host-local keeps its addresses. */
  readonly leases: string;
  /** What else Subnetes has left. */
  readonly leftovers: readonly string[];
  /** The file for the {@link FileReport}. */
  readonly report: string;
}

/** The configurations that were in the folder. */
export interface FileReport {
  readonly flannel: readonly string[];
  /** Those of other plugins that the runtime prefers to ours. */
  readonly earlier: readonly string[];
}

const task = JSON.parse(process.argv[1] ?? '{}') as FileTask;
const pathOf = (name: string): string => join(task.configurations, name);

/** Runtimes ignore files with this end. */
const setAside = '.before-subnetes';

/** The name of the network, if the file is Flannel's. */
function flannelNetwork(file: string): string | undefined {
  try {
    type Plugin = { readonly type?: string };
    const list = JSON.parse(readFileSync(pathOf(file), 'utf8')) as Plugin & {
      readonly name?: string;
      readonly plugins?: readonly Plugin[];
    };
    return file.includes('flannel') || [list, ...(list.plugins ?? [])].some(({ type }) => type === 'flannel')
      ? String(list.name)
      : undefined;
  } catch {
    return undefined;
  }
}

const files = readdirSync(task.configurations).sort();
const read = files.filter((name) => /\.(conf|conflist|json)$/.test(name));
const flannel = read.filter((name) => flannelNetwork(name) !== undefined);

if (task.to === 'Subnetes')
  for (const name of flannel) {
    // Nothing gives the addresses of the pods that stay back to it.
    const network = flannelNetwork(name) ?? '';
    if (/^\w[\w.-]*$/.test(network)) rmSync(join(task.leases, network), { recursive: true, force: true });
    renameSync(pathOf(name), pathOf(name + setAside));
  }
if (task.to === 'Flannel') {
  for (const path of [pathOf(task.own), ...task.leftovers]) rmSync(path, { recursive: true, force: true });
  for (const path of files.filter((name) => name.endsWith(setAside)).map(pathOf)) {
    const original = path.slice(0, -setAside.length);
    if (existsSync(original)) rmSync(path);
    else renameSync(path, original);
  }
}
const report: FileReport = { flannel, earlier: read.filter((name) => name < task.own && !flannel.includes(name)) };
writeFileSync(task.report, JSON.stringify(report));
