// Packages of another Debian release than the machine's own, downloaded by an apt of its own beside the system's: nothing is installed.
import { mkdtempSync, rmSync } from 'node:fs';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { run } from './command.ts';
import { archiveOf, debianMirror } from './lock/debian-archives.ts';

/** The package lists that this process has fetched, by release and architecture: the options with which apt uses them. */
const fetchedLists = new Map<string, Promise<readonly string[]>>();

/** One Debian release, with a work folder of the caller's. */
export class DebianSuite {
  readonly #apt: readonly string[];
  readonly #folder: string;

  private constructor(apt: readonly string[], folder: string) {
    this.#apt = apt;
    this.#folder = folder;
  }

  /**
   * Fetches the package lists of a release (a few seconds, once in a process).
   * @param suite the release's name: trixie, sid
   * @param folder where packages go; it must exist
   * @param architecture as Debian names it: amd64, arm64; this machine's when absent
   * @throws CommandError when apt fails
   */
  static async open(
    suite: string,
    folder: string,
    architecture: string = process.arch === 'x64' ? 'amd64' : process.arch,
  ): Promise<DebianSuite> {
    await mkdir(join(folder, 'debs'), { recursive: true });
    const key = `${suite}-${architecture}`;
    const lists = fetchedLists.get(key) ?? fetchLists(suite, architecture);
    fetchedLists.set(key, lists);
    lists.catch(() => fetchedLists.delete(key));
    return new DebianSuite(await lists, folder);
  }

  /** Names of everything that the packages depend on, themselves included. */
  async closure(packages: readonly string[]): Promise<ReadonlySet<string>> {
    const quiet = ['recommends', 'suggests', 'conflicts', 'breaks', 'replaces', 'enhances'].map(
      (kind) => `--no-${kind}`,
    );
    const args = [...this.#apt, 'depends', '--recurse', ...quiet, ...packages];
    const { stdout } = await run('apt-cache', args, this.#patience);
    return new Set(stdout.split('\n').map((line) => line.split(/[ :]/, 1)[0] ?? ''));
  }

  /** Downloads packages and hands back the paths of all that were downloaded so far, sorted. */
  async download(packages: Iterable<string>): Promise<readonly string[]> {
    await run('apt-get', [...this.#apt, '-qq', 'download', ...new Set(packages)], this.#patience);
    const debs = join(this.#folder, 'debs');
    return (await readdir(debs))
      .filter((file) => file.endsWith('.deb'))
      .sort()
      .map((file) => join(debs, file));
  }

  get #patience(): { readonly timeout: number; readonly cwd: string } {
    return { timeout: 300_000, cwd: join(this.#folder, 'debs') };
  }
}

let listsFolder: string | undefined;

async function fetchLists(suite: string, architecture: string): Promise<readonly string[]> {
  if (listsFolder === undefined) {
    const made = mkdtempSync(join(tmpdir(), 'subnetes-apt-'));
    process.once('exit', () => rmSync(made, { recursive: true, force: true }));
    listsFolder = made;
  }
  const folder = join(listsFolder, `${suite}-${architecture}`);
  for (const name of ['lists/partial', 'cache']) await mkdir(join(folder, name), { recursive: true });
  const sources = join(folder, 'sources.list');
  const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';
  const archive = archiveOf(suite);
  // The lists of unstable expire after a week. Their signature is checked all the same.
  const options = `signed-by=${keyring} target=Packages${archive === undefined ? '' : ' check-valid-until=no'}`;
  await writeFile(sources, `deb [${options}] ${archive ?? (await debianMirror())} ${suite} main\n`);
  // Private sources and lists; an empty status file, so that nothing counts as installed already.
  const apt = [
    `-oDir::Etc::SourceList=${sources}`,
    '-oDir::Etc::SourceParts=/dev/null',
    `-oDir::State::Lists=${join(folder, 'lists')}`,
    `-oDir::Cache=${join(folder, 'cache')}`,
    // Container images switch this file off, and then each call of apt parses the lists again.
    '-oDir::Cache::pkgcache=pkgcache.bin',
    '-oDir::State::status=/dev/null',
    `-oAPT::Sandbox::User=${userInfo().username}`,
    ...[`-oAPT::Architecture=${architecture}`, `-oAPT::Architectures::=${architecture}`],
  ];
  await run('apt-get', [...apt, '-qq', '--error-on=any', 'update'], { timeout: 300_000 });
  await run('apt-cache', [...apt, 'gencaches'], { timeout: 300_000 });
  return apt;
}

export { archiveOf, debianMirror };
