// Runs in a pod on each node before "subnetes install --secondary" changes anything, and reports what the API server can't show. It only reads.
import { existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** What the pod looks for. */
export interface SurveyTask {
  /** Where the pod has the node's root folder. */
  readonly root: string;
  /** The folders that may have CNI configurations and executables, the most likely first. */
  readonly confDirs: readonly string[];
  readonly binDirs: readonly string[];
  /** Written as `UDP 6081`. */
  readonly ports: readonly string[];
  /** The file for the answer. */
  readonly report: string;
}

/** What the pod has found. */
export interface NodeSurvey {
  readonly takenPorts: readonly string[];
  readonly hasOpenVSwitch: boolean;
  /** Whether the kernel certainly can't load the module openvswitch. */
  readonly lacksModule: boolean;
  /** The CNI configuration that the container runtime uses. */
  readonly network?: CniNetwork | undefined;
}

interface CniNetwork {
  readonly confDir: string;
  readonly file: string;
  /** The executable of its first plugin, and the folders from which the runtime may take it. */
  readonly plugin: string;
  readonly binDirs: readonly string[];
  readonly takesDropIns: boolean;
}

interface CniFile {
  readonly type?: string;
  readonly plugins?: readonly CniFile[];
  readonly loadOnlyInlinedPlugins?: boolean;
}

const task = JSON.parse(process.argv.at(-1) ?? '') as SurveyTask;

/** Files and processes may be missing, or disappear while they are read. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Follows symbolic links as the node would. The kernel would follow an absolute one into the pod's own files. */
function resolved(path: string, linksLeft = 8): string {
  return path.split('/').reduce((folder, name) => {
    const target = linksLeft > 0 && attempt(() => readlinkSync(join(task.root, folder, name)));
    return target ? resolved(resolve(folder, target), linksLeft - 1) : join(folder, name);
  }, '/');
}

const onNode = (path: string): string => join(task.root, resolved(path));
const textOf = (path: string): string => attempt(() => readFileSync(onNode(path), 'utf8')) ?? '';
const namesIn = (path: string): readonly string[] => attempt(() => readdirSync(onNode(path)).sort()) ?? [];

const commandLines = namesIn('/proc')
  .filter((name) => /^\d+$/.test(name))
  .map((pid) => textOf(`/proc/${pid}/cmdline`).replaceAll('\0', ' '));

/** The configuration files of the running containerds. */
const runtimeConfigurations = commandLines
  .filter((line) => /^(\S*\/)?containerd /.test(line))
  .map((line) => textOf(/ (?:-c|--config)[ =](\S+)/.exec(line)?.[1] ?? '/etc/containerd/config.toml'));

/** The folders that these files name in a setting. */
const configured = (key: string): readonly string[] =>
  runtimeConfigurations
    .flatMap((text) => text.match(new RegExp(`^[ \\t]*${key} *= *(\\[[^\\]]*|[^#\\n]*)`, 'gm')) ?? [])
    .flatMap((setting) => setting.match(/(?<=["'])\/[^"']+/g) ?? []);

/** The folders that pass a test. If containerd names such folders, only these count, also under another name from the candidates. */
function folders(key: string, candidates: readonly string[], passes: (folder: string) => boolean): readonly string[] {
  const named = configured(key).filter(passes);
  if (named.length === 0) return candidates.filter(passes);
  return named.map((folder) => candidates.find((other) => resolved(other) === resolved(folder)) ?? folder);
}

function readNetwork(): CniNetwork | undefined {
  const firstFile = (folder: string): string | undefined =>
    namesIn(folder).find((name) => /\.(conf|conflist|json)$/.test(name));
  const [confDir] = folders('conf_dir', task.confDirs, (folder) => firstFile(folder) !== undefined);
  const file = confDir && firstFile(confDir);
  if (!confDir || !file) return undefined;
  const content = attempt(() => JSON.parse(textOf(join(confDir, file))) as CniFile | null);
  const plugin = content?.plugins?.[0]?.type ?? content?.type;
  if (typeof plugin !== 'string') return undefined;
  const hasPlugin = (folder: string): boolean =>
    attempt(() => lstatSync(onNode(join(folder, plugin))).isFile()) === true;
  const takesDropIns = file.endsWith('.conflist') && content?.loadOnlyInlinedPlugins !== true;
  return { confDir, file, plugin, binDirs: folders('bin_dirs?', task.binDirs, hasPlugin), takesDropIns };
}

/** The pod shares the node's network. These tables also list the sockets of the kernel's own tunnels. */
function isTaken(port: string): boolean {
  const [protocol = '', number] = port.toLowerCase().split(' ');
  const listening = '0A';
  return [protocol, `${protocol}6`]
    .flatMap((table) => attempt(() => readFileSync(`/proc/net/${table}`, 'utf8').split('\n')) ?? [])
    .map((line) => line.trim().split(/[\s:]+/))
    .some(
      ([, , local = '', , , state]) =>
        Number.parseInt(local, 16) === Number(number) && (protocol === 'udp' || state === listening),
    );
}

/** Some distributions keep their modules elsewhere, so a missing list proves nothing about a kernel that can load modules. */
function lacksModule(): boolean {
  const folder = `/lib/modules/${textOf('/proc/sys/kernel/osrelease').trim()}`;
  const listed = textOf(`${folder}/modules.dep`) + textOf(`${folder}/modules.builtin`);
  if (listed.includes('/openvswitch.ko') || existsSync(onNode('/sys/module/openvswitch'))) return false;
  const symbols = textOf('/proc/kallsyms');
  if (symbols.includes(' ovs_vport_')) return false;
  return listed !== '' || (symbols !== '' && !existsSync(onNode('/proc/modules')));
}

const survey: NodeSurvey = {
  takenPorts: task.ports.filter(isTaken),
  hasOpenVSwitch:
    existsSync('/sys/class/net/ovs-system') || commandLines.some((line) => /^(\S*\/)?ovs-vswitchd /.test(line)),
  lacksModule: lacksModule(),
  network: readNetwork(),
};
writeFileSync(task.report, JSON.stringify(survey));
