// OVN 26.03 and Open vSwitch, compiled from the locked source packages against the libraries of Debian stable.
import { readdirSync } from 'node:fs';
import { copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cachePath, madeOnce } from '../cached-folder.ts';
import { CommandError, run } from '../command.ts';
import { parseStanzas } from '../debian-control.ts';
import { type Architecture, controlFolder, DebianPrograms, ownArchitecture, tuples } from '../debian-programs.ts';
import { debianPackages, type FetchedSet } from '../lock/debian.ts';
import { fingerprint } from '../lock/lock-file.ts';
import { debianSets } from '../lock/wanted.ts';
import { installPackages } from '../packages.ts';

type Log = (line: string) => void;

const script = fileURLToPath(new URL('compile.sh', import.meta.url));

/** Our own files that take part in the compilation. */
export const ovnRecipe: readonly string[] = [
  script,
  ...readdirSync(dirname(script))
    .filter((name) => name.endsWith('.patch'))
    .sort()
    .map((name) => join(dirname(script), name)),
];

const builds = new Map<Architecture, Promise<DebianPrograms>>();

/** Finds or compiles the programs. They are laid out as unpacked packages, among the other packages of their image. */
export function compiledOvn(architecture: Architecture, log: Log): Promise<DebianPrograms> {
  const build = builds.get(architecture) ?? assemble(architecture, log);
  builds.set(architecture, build);
  return build;
}

async function assemble(architecture: Architecture, log: Log): Promise<DebianPrograms> {
  const sources = await debianPackages('ovn-sources', log, 'source');
  const sysroot = await debianPackages('ovn-sysroot', log, architecture);
  const runtime = await DebianPrograms.of('ovn-runtime', log, architecture);
  // Only what reaches the compiler is in the key, so a changed comment compiles nothing.
  const texts = await Promise.all(ovnRecipe.map((file) => readFile(file, 'utf8')));
  const commands = texts.join('').replace(/^\s*# .*\n/gm, '');
  const key = fingerprint([sources.key, sysroot.key, commands]);
  const compiled = await madeOnce(cachePath('ovn-compiled', `${architecture}-${key}`), (result, work) =>
    compile({ sources, sysroot, architecture }, result, work, log),
  );
  const tree = await madeOnce(`${runtime.tree}-${key}`, async (folder, work) => {
    await run('cp', ['--archive', '--link', `${runtime.tree}/.`, folder]);
    await unpackSources(sources, work, log);
    for (const name of debianSets['ovn-sources'].packages)
      await addPackage(join(compiled, name), join(work, name), architecture, folder);
  });
  return new DebianPrograms(tree, architecture);
}

async function compile(
  { sources, sysroot, architecture }: { sources: FetchedSet; sysroot: FetchedSet; architecture: Architecture },
  result: string,
  work: string,
  log: Log,
): Promise<void> {
  const tuple = tuples[architecture];
  const compiler = architecture === ownArchitecture ? 'gcc' : `gcc-${tuple.replace('_', '-')}`;
  await installPackages(log, [compiler, 'make', 'autoconf', 'automake', 'libtool', 'pkgconf', 'python3']);
  const started = performance.now();
  const say = (text: string): void => log(`OVN for ${architecture}: ${text}`);
  const seconds = (): string => ((performance.now() - started) / 1000).toFixed(0);
  say('compiling it with Open vSwitch (once, about 5 minutes on two cores) …');
  const progress = setInterval(() => say(`still compiling after ${seconds()} s …`), 60_000);
  try {
    await unpackSources(sources, work, log);
    for (const file of sysroot.files) await run('dpkg-deb', ['--extract', file, join(work, 'sysroot')]);
    for (const folder of ['lib', 'lib64']) await symlink(`usr/${folder}`, join(work, 'sysroot', folder));
    await run('sh', [script, tuple, result], { cwd: work, timeout: 7_200_000 });
    say(`ready after ${seconds()} s`);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    // The cause is at the end of a compiler's output.
    throw new Error(`OVN for ${architecture} could not be compiled:\n${error.stderr.slice(-3000) || error.message}`);
  } finally {
    clearInterval(progress);
  }
}

/** Unpacks each source package, with Debian's patches, into the folder of its name. */
async function unpackSources({ files }: FetchedSet, work: string, log: Log): Promise<void> {
  await installPackages(log, ['dpkg-dev']);
  for (const file of files) await copyFile(file, join(work, basename(file)));
  for (const name of files.map((file) => basename(file)).filter((file) => file.endsWith('.dsc')))
    await run('dpkg-source', ['--extract', name, name.slice(0, name.indexOf('_'))], { cwd: work, timeout: 300_000 });
}

/** Adds compiled files to unpacked packages, with what a package would say about them. */
async function addPackage(files: string, source: string, architecture: Architecture, tree: string): Promise<void> {
  const name = basename(source);
  const [control, doc] = [join(tree, controlFolder, name), join(tree, 'usr/share/doc', name)];
  for (const folder of [control, doc]) await mkdir(folder, { recursive: true });
  await run('cp', ['--archive', '--link', `${files}/.`, tree]);
  for (const file of ['debian/copyright', 'NOTICE']) await copyFile(join(source, file), join(doc, basename(file)));
  const sums = await run('find', ['usr', '-type', 'f', '-exec', 'md5sum', '{}', '+'], { cwd: files });
  await writeFile(join(control, 'md5sums'), sums.stdout);
  const version = parseStanzas((await run('dpkg-parsechangelog', [], { cwd: source })).stdout)[0]?.Version;
  const fields = [
    `Package: ${name}`,
    `Source: ${name} (${version})`,
    `Version: ${version}+subnetes`,
    `Architecture: ${architecture}`,
    'Maintainer: Subnetes',
    `Description: programs of ${name}, compiled for Debian stable`,
    `Suite: ${debianSets['ovn-sysroot'].suite}`,
  ];
  await writeFile(join(control, 'control'), `${fields.join('\n')}\n`);
}
