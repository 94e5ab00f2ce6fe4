// Programs of Debian packages for a container image, with the shared libraries that they load. Nothing is run and nothing is installed, so
// an image for arm64 can be made on an amd64 machine.

import { appendFile, copyFile, lstat, mkdir, readdir, readlink } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { cachePath, madeOnce } from './cached-folder.ts';
import { run } from './command.ts';
import { debianPackages } from './lock/debian.ts';
import type { DebianSetName } from './lock/wanted.ts';

/** Architectures of container images, by the names that Debian and container runtimes share. */
export type Architecture = 'amd64' | 'arm64';

/** The architecture of this machine. */
export const ownArchitecture: Architecture = process.arch === 'arm64' ? 'arm64' : 'amd64';

/** Within unpacked packages: has a folder for each package, with its version and the checksums of its files. */
export const controlFolder = '.control';

/** The GNU names of the architectures. */
export const tuples = { amd64: 'x86_64-linux-gnu', arm64: 'aarch64-linux-gnu' } as const;

/** Unpacked packages of one architecture. */
export class DebianPrograms {
  readonly #tree: string;
  readonly #libraries: string;

  constructor(tree: string, architecture: Architecture) {
    this.#tree = tree;
    this.#libraries = join('usr/lib', tuples[architecture]);
  }

  /** Finds or unpacks a set of the lock; it stays in the user's cache folder. */
  static async of(
    name: DebianSetName,
    log: (line: string) => void = () => {},
    architecture: Architecture = ownArchitecture,
  ): Promise<DebianPrograms> {
    const { suite, files, key } = await debianPackages(name, log, architecture);
    const tree = await madeOnce(cachePath('debian', `${suite}-${architecture}-${key}`), async (unpacked) => {
      log(`Debian ${suite}, ${architecture}: unpacking ${files.length} packages for ${name} into the cache (once) …`);
      await mkdir(join(unpacked, controlFolder));
      for (const file of files) {
        const control = join(unpacked, controlFolder, basename(file));
        await run('dpkg-deb', ['--extract', file, unpacked], { timeout: 600_000 });
        await run('dpkg-deb', ['--control', file, control]);
        await appendFile(join(control, 'control'), `Suite: ${suite}\n`);
      }
    });
    return new DebianPrograms(tree, architecture);
  }

  /**
   * Copies programs to the same places in an image.
   * @param paths of the programs within the packages: `usr/sbin/ip`
   * @param own a folder beside the libraries, in which the programs have further ones
   */
  async copyPrograms(root: string, paths: readonly string[], own?: string): Promise<void> {
    for (const path of paths) await copyInto(await this.#find(path), join(root, path));
    await this.copyLibraries(
      root,
      paths.map((path) => join(root, path)),
      own,
    );
  }

  /** The folder with the content of all packages. */
  get tree(): string {
    return this.#tree;
  }

  /** Changes when a package does. */
  get key(): string {
    return basename(this.#tree);
  }

  /** The folder of the shared libraries, within the packages and within an image. */
  get libraryFolder(): string {
    return this.#libraries;
  }

  /** Copies a folder beside the libraries, with the plugins that a program opens while it runs. */
  async copyPlugins(root: string, name: string, only?: readonly string[]): Promise<void> {
    const folder = join(this.#libraries, name);
    await this.copyPrograms(
      root,
      (only ?? (await readdir(join(this.#tree, folder)))).map((file) => join(folder, file)),
    );
  }

  /** Copies the database schemas of a folder to the same place in an image. */
  async copySchemas(root: string, folder: string): Promise<void> {
    const names = (await readdir(join(this.#tree, folder))).filter((name) => name.endsWith('.ovsschema'));
    for (const name of names) await copyInto(join(this.#tree, folder, name), join(root, folder, name));
  }

  /** Copies the shared libraries that programs load, and the loader, into an image. @throws Error naming a library that no package has */
  async copyLibraries(root: string, programs: readonly string[], own?: string): Promise<void> {
    const done = new Set<string>();
    const inOwn = own === undefined ? [] : await readdir(join(this.#tree, this.#libraries, own));
    for (let files = [...programs]; files.length > 0; ) {
      const needed = (await Promise.all(files.map(neededBy))).flat().filter((name) => !done.has(name));
      files = [];
      for (const name of new Set(needed)) {
        done.add(name);
        const folder = name.startsWith('/') ? 'usr' : join(this.#libraries, inOwn.includes(name) ? own! : '');
        const target = join(root, folder, name);
        await copyInto(await this.#find(join(folder, name)), target);
        files.push(target);
      }
    }
  }

  // Packages up to Debian 12 have some files in /bin, /sbin and /lib that the image has in /usr.
  async #find(path: string): Promise<string> {
    for (const place of [path, path.replace(/^usr\//, '')]) {
      const file = join(this.#tree, place);
      const entry = await lstat(file).catch(() => undefined);
      if (entry === undefined) continue;
      if (!entry.isSymbolicLink()) return file;
      // An absolute link, such as that to Debian 12's loader, must not lead to a file of this machine.
      return this.#find(resolve('/', dirname(place), await readlink(file)).slice(1));
    }
    throw new Error(`no unpacked package has ${path}`);
  }
}

const dlopenNotes = '.note.dlopen';

// The dynamic loader by its whole path, libraries by their names.
async function neededBy(file: string): Promise<readonly string[]> {
  const { stdout } = await run('readelf', ['--wide', '--program-headers', '--dynamic', file]);
  const loader = /interpreter: (\/[^\]]+)\]/.exec(stdout)?.[1];
  const libraries = [...stdout.matchAll(/\(NEEDED\).*\[(.+)\]/g)].map(([, name = '']) => name);
  const opened = stdout.includes(dlopenNotes) ? await openedBy(file) : [];
  return [...(loader === undefined ? [] : [loader]), ...libraries, ...opened];
}

// Libraries that a program opens while it runs, such as kmod's for packed modules. Its ELF notes name them; those it only suggests are left out.
async function openedBy(file: string): Promise<readonly string[]> {
  const { stdout } = await run('readelf', ['--wide', `--string-dump=${dlopenNotes}`, file]);
  return [...stdout.matchAll(/\[\{.*\}\]/g)]
    .flatMap(
      ([note]) => JSON.parse(note) as readonly { readonly priority?: string; readonly soname: readonly string[] }[],
    )
    .flatMap(({ priority, soname }) => (priority === 'suggested' ? [] : soname.slice(0, 1)));
}

async function copyInto(source: string, target: string): Promise<void> {
  await mkdir(dirname(target), { recursive: true });
  await copyFile(source, target);
}
