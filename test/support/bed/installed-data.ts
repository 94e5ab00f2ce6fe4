// The data of an API server on which the operator is installed, made once and kept in the user's cache folder: a server that starts from a
// copy has its own first objects and the CRDs at once, which to make takes it longer than all else about its start.

import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rename, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { componentLabel } from '../../../operator/install/programs.ts';
import { cachePath } from '../../../tools/cached-folder.ts';
import { run } from '../../../tools/command.ts';
import { kubernetesBinary } from '../../../tools/kubernetes/build.ts';
import { ApiServer } from './api-server.ts';

const manifests = fileURLToPath(new URL('../../../operator/install/install.yaml', import.meta.url));

let found: Promise<string> | undefined;

/** Path of the data folder for etcd, for {@link ApiServerOptions.data}: the first call after a change of what is in it makes it. */
export function installedData(): Promise<string> {
  found ??= findOrMake();
  return found;
}

/** Applies the operator's manifests without its programs (CRDs, RBAC, policies) and waits until the CRDs are served. */
export async function install(server: ApiServer): Promise<void> {
  // The bed starts the programs itself.
  const withoutPrograms = ['--selector', `!${componentLabel}`];
  await server.kubectl(['apply', '--server-side', '--force-conflicts', '-f', manifests, ...withoutPrograms]);
  await server.kubectl(['wait', '--for=condition=Established', '--timeout=60s', 'crd', '--all']);
}

async function findOrMake(): Promise<string> {
  const cache = cachePath('installed-data');
  const data = join(cache, await key());
  const now = new Date();
  const isThere = await utimes(data, now, now).then(
    () => true,
    () => false,
  );
  if (isThere) return data;
  await mkdir(cache, { recursive: true });
  await removeUnused(cache);
  const work = await mkdtemp(join(cache, '.new-'));
  const server = await ApiServer.start();
  try {
    await install(server);
    await server.backUp(join(work, 'data'));
    // Another test run may have made the same in the meantime.
    await rename(join(work, 'data'), data).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOTEMPTY' && error.code !== 'EEXIST') throw error;
    });
  } finally {
    await Promise.all([server.stop(), rm(work, { recursive: true, force: true })]);
  }
  return data;
}

async function key(): Promise<string> {
  const program = await kubernetesBinary('kube-apiserver');
  const [{ mtimeMs }, etcd] = await Promise.all([stat(program), run('etcd', ['--version'])]);
  const hash = createHash('sha256').update(JSON.stringify([program, mtimeMs, etcd.stdout]));
  const code = ['installed-data.ts', 'api-server.ts', 'api-server-flags.ts'].map(
    (name) => new URL(name, import.meta.url),
  );
  for (const text of await Promise.all([manifests, ...code].map((file) => readFile(file)))) hash.update(text);
  return hash.digest('hex').slice(0, 16);
}

/** Removes from a cache folder what was not used for so many hours, and what runs that were killed left. */
export async function removeUnused(cache: string, hours = 24): Promise<void> {
  for (const name of await readdir(cache)) {
    const path = join(cache, name);
    const used = (await stat(path).catch(() => undefined))?.mtimeMs ?? Date.now();
    if (used < Date.now() - hours * 60 * 60 * 1000) await rm(path, { recursive: true, force: true });
  }
}
