// The network tools that the demo runs outside its pods. They come from locked packages, so they are the same on every distribution.
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { cachedFolder } from '../cached-folder.ts';
import { DebianPrograms } from '../debian-programs.ts';

/** By their sets of the lock. They run with the loader and the libraries of their set. */
const wrapped = {
  agent: [
    ...['bin/ip', 'sbin/tc', 'sbin/genl', 'sbin/bridge', 'sbin/conntrack', 'sbin/nft', 'sbin/ethtool'],
    ...['bin/ping', 'bin/wg', 'bin/tcpdump'],
  ],
  demo: ['bin/socat', 'bin/iperf3'],
  nfdump: ['bin/nfcapd', 'bin/nfdump'],
} as const;

/** catatonit is static. runc executes /proc/self/exe, so it takes the machine's libraries: glibc 2.34, and libseccomp, which apt needs too. */
const direct = ['bin/catatonit', 'sbin/runc'];

/** Debian's tcpdump would change to a user that only the installation of its package creates. */
const flags: Readonly<Record<string, string>> = { tcpdump: '-Z root' };

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Finds or makes a folder for the search path. It stays in the user's cache folder. */
export async function hostPrograms(log: (line: string) => void): Promise<string> {
  const names = Object.keys(wrapped) as (keyof typeof wrapped)[];
  const sets = await Promise.all(names.map(async (name) => ({ name, debian: await DebianPrograms.of(name, log) })));
  const code = await readFile(new URL(import.meta.url), 'utf8');
  const roots = await cachedFolder('demo-roots', code + sets.map(({ debian }) => debian.key).join(), async (folder) => {
    for (const { name, debian } of sets) {
      const paths = [...wrapped[name], ...(name === 'demo' ? direct : [])].map((path) => `usr/${path}`);
      await debian.copyPrograms(join(folder, name), paths);
    }
  });
  return cachedFolder('demo-programs', roots, async (folder) => {
    for (const path of direct) await symlink(join(roots, 'demo/usr', path), join(folder, basename(path)));
    for (const { name, debian } of sets) {
      const inRoot = (path: string): string => quoted(join(roots, name, path));
      const loader = `${inRoot('usr/lib64/ld-linux-x86-64.so.2')} --library-path ${inRoot(debian.libraryFolder)}`;
      for (const path of wrapped[name]) {
        const program = basename(path);
        const command = `${loader} --argv0 ${program} ${inRoot(`usr/${path}`)} ${flags[program] ?? ''}`;
        await writeFile(join(folder, program), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
      }
    }
  });
}
