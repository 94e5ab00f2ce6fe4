// The licence texts of what is compiled or bundled into our own programs: npm packages, Go's library and Go modules.
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { pluginModules } from './cni-plugin.ts';
import { run } from './command.ts';

const repository = fileURLToPath(new URL('..', import.meta.url));

/** An installed npm package. */
export interface NpmPackage {
  readonly folder: string;
  readonly name: string;
  readonly version: string;
  /** An SPDX expression. */
  readonly license: string | undefined;
}

/** The npm packages that the sources of a bundle belong to. */
export function npmPackagesOf(sources: readonly string[]): Promise<readonly NpmPackage[]> {
  const folders = sources.flatMap((path) => /node_modules\/(?:.*node_modules\/)?(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
  return Promise.all(
    [...new Set(folders)].sort().map(async (path) => {
      const folder = join(repository, path);
      const text = await readFile(join(folder, 'package.json'), 'utf8');
      const { name, version, license } = JSON.parse(text) as { name: string; version: string; license?: unknown };
      return { folder, name, version, license: typeof license === 'string' ? license : undefined };
    }),
  );
}

/** One text with the licences and notices of all npm packages in a bundle. */
export async function npmLicences(sources: readonly string[]): Promise<string> {
  const sections: string[] = [];
  for (const { folder, name, version, license } of await npmPackagesOf(sources)) {
    const files = (await readdir(folder)).sort();
    const own = files.filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
    // A package without such a file has its terms in its README.
    const chosen = own.length > 0 ? own : files.filter((file) => /^readme/i.test(file));
    const texts = await Promise.all(chosen.map((file) => readFile(join(folder, file), 'utf8')));
    sections.push(`===== ${name} ${version}${license ? ` (${license})` : ''} =====\n\n${texts.join('\n')}\n`);
  }
  return sections.join('\n');
}

export async function goLicence(): Promise<string> {
  const root = (await run('go', ['env', 'GOROOT'])).stdout.trim();
  // Debian installs Go in /usr/lib/go-VERSION, and its licence elsewhere.
  const places = [join(root, 'LICENSE'), `/usr/share/doc/${basename(root).replace('go', 'golang')}-src/copyright`];
  const file = places.find((place) => existsSync(place));
  if (file === undefined) throw new Error(`Go's licence is at none of ${places.join(', ')}; install Go from go.dev`);
  const sections = [await readFile(file, 'utf8')];
  for (const { name, version, folder } of await pluginModules())
    sections.push(`===== ${name} ${version} =====\n\n${await readFile(join(folder, 'LICENSE'), 'utf8')}`);
  return sections.join('\n');
}

/** Writes the licence of Subnetes into an image, and beside it other texts by their file names. */
export async function writeLicences(root: string, others: Readonly<Record<string, string>> = {}): Promise<void> {
  const folder = join(root, 'usr/share/doc/subnetes');
  await mkdir(folder, { recursive: true });
  const texts = { LICENSE: await readFile(join(repository, 'LICENSE'), 'utf8'), ...others };
  for (const [name, text] of Object.entries(texts)) if (text !== '') await writeFile(join(folder, name), text);
}
