// Debian's main archive, its security archive and its snapshot service in a folder, for the real apt.
import { createHash } from 'node:crypto';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { DebianArchives } from '../../../tools/lock/debian-archives.ts';

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

export const localArchives = (folder: string): DebianArchives => ({
  debian: `file:${folder}/debian`,
  'debian-security': `file:${folder}/debian-security`,
  snapshots: `file:${folder}/snapshots`,
  sources: `file:${folder}/sources`,
  folder: join(folder, 'files'),
  trust: 'trusted=yes',
});

/** Replaces all packages of a suite. Each is written as `NAME VERSION [DEPENDENCY]`, and its file holds its name and version. */
export async function publish(folder: string, suite: string, packages: readonly string[]): Promise<void> {
  const isSecurity = suite.endsWith('-security');
  const root = join(folder, isSecurity ? 'debian-security' : 'debian');
  const pool = isSecurity ? 'pool/updates/main' : `pool/${suite}`;
  const write = async (path: string, text: string): Promise<void> => {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  };
  await rm(join(root, pool), { recursive: true, force: true });
  let binaries = '';
  let sources = '';
  for (const line of packages) {
    const [name, version, dependency] = line.split(' ');
    const [stem, content] = [`${name}_${version}`, `${name} ${version}`];
    for (const extension of ['deb', 'dsc']) await write(`${pool}/${stem}.${extension}`, content);
    const head = `Package: ${name}\nVersion: ${version}\nArchitecture: all\n`;
    const depends = dependency === undefined ? '' : `Depends: ${dependency}\n`;
    binaries += `${head}${depends}Filename: ${pool}/${stem}.deb\nSize: ${content.length}\nSHA256: ${sha256(content)}\n\n`;
    sources += `${head}Directory: ${pool}\nChecksums-Sha256:\n ${sha256(content)} ${content.length} ${stem}.dsc\n\n`;
  }
  let release = `Codename: ${suite}\nDate: ${new Date(isSecurity ? '2025-02-03' : '2025-01-02').toUTCString()}\nArchitectures: amd64 arm64\nComponents: main\nSHA256:\n`;
  const lists = { 'binary-amd64/Packages': binaries, 'binary-arm64/Packages': binaries, 'source/Sources': sources };
  for (const [path, text] of Object.entries(lists)) {
    await write(`dists/${suite}/main/${path}`, text);
    release += ` ${sha256(text)} ${text.length} main/${path}\n`;
  }
  await write(`dists/${suite}/Release`, release);
}
