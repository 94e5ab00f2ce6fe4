// A real registry on podman's host, which takes the place of the one that a release names.
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type KindCluster, machines } from './cluster.ts';
import { bridgeAddress } from './host.ts';
import { until } from './progress.ts';

const port = 5000;

/** Returns the name by which podman's host finds `HOST/PATH` in this registry. */
export const onLoopback = (name: string): string => name.replace(/^[^/]+/, `localhost:${port}`);

/**
 * Starts an empty registry, and makes the containerd of every machine ask it for the images under `HOST/PATH`.
 * @returns false if the host already has its registry
 */
export async function startRegistry(cluster: KindCluster, name: string): Promise<boolean> {
  const { host } = cluster;
  const config = join(host.directory, 'registry.json');
  if (existsSync(config)) return false;
  const storage = { filesystem: { rootdirectory: join(host.directory, 'registry') } };
  await writeFile(config, JSON.stringify({ version: '0.1', storage, http: { addr: `:${port}` } }));
  await host.startServer('registry', ['docker-registry', 'serve', config]);
  await until('the registry answers', 30, () => host.run(['curl', '--fail', `http://localhost:${port}/v2/`]));
  const file = `/etc/containerd/certs.d/${name.split('/')[0]}/hosts.toml`;
  for (const machine of machines) await cluster.write(machine, file, `server = "http://${bridgeAddress}:${port}"\n`);
  return true;
}
