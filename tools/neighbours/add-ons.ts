// Container images of Traefik, Prometheus and the node exporter, made from packaged programs.
import { copyFile, readFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { cachedFolder } from '../cached-folder.ts';
import { DebianPrograms } from '../debian-programs.ts';
import { writeImageArchive } from '../image-archive.ts';
import { copyLibraries, makeRoot } from '../image-root.ts';
import { fromConda, type ProgramSource } from './sources.ts';

/** The folder has the programs and `images.tar`. The exporter's image has the name that docs/guides/platform.md uses. */
export const addOnImages: ProgramSource = async (log) => {
  const conda = await fromConda('add-ons', ['traefik', 'prometheus'])(log);
  const { tree } = await DebianPrograms.of('node-exporter', log);
  const programs = [
    { name: 'traefik', image: 'localhost/traefik:test', path: join(conda, 'traefik') },
    { name: 'prometheus', image: 'localhost/prometheus:test', path: join(conda, 'prometheus') },
    {
      name: 'node_exporter',
      image: 'quay.io/prometheus/node-exporter:v1.5.0',
      path: join(tree, 'usr/bin/prometheus-node-exporter'),
    },
  ];
  const recipe = [conda, tree, await readFile(new URL(import.meta.url), 'utf8')].join('\n');
  return cachedFolder('neighbours/add-ons', recipe, async (result, work) => {
    const root = join(work, 'root');
    await makeRoot(root);
    await copyLibraries(
      root,
      programs.map(({ path }) => path),
    );
    for (const { name, path } of programs) {
      await copyFile(path, join(root, name));
      await symlink(path, join(result, name));
    }
    const images = programs.map(({ name, image }) => ({ names: [image], root, entrypoint: [`/${name}`] }));
    await writeImageArchive(join(result, 'images.tar'), images);
  });
};
