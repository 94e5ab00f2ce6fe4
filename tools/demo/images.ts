// The container images of the demo's pods. Unlike those of the tests they need no sources of Kubernetes.
import { chmod, copyFile, mkdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cachedFolder } from '../cached-folder.ts';
import { buildStatic } from '../cni-plugin.ts';
import { corednsBinary } from '../coredns/build.ts';
import { DebianPrograms } from '../debian-programs.ts';
import { writeImageArchive } from '../image-archive.ts';
import { alias, makeRoot } from '../image-root.ts';
import { type ContainerImages, workloadImage } from '../images.ts';

/** Programs for people who enter a pod. */
const tools = 'bash dash curl dig ping ip ss nc.openbsd iperf3 hostname grep sed cat ls env head seq sleep sort uniq';

const pause = 'docker.io/library/subnetes-demo-pause:1';

/** Finds or makes the images. They stay in the user's cache folder. */
export async function demoImages(log: (line: string) => void): Promise<ContainerImages> {
  const [debian, coredns] = await Promise.all([DebianPrograms.of('demo', log), corednsBinary(log)]);
  const code = ['images.ts', 'server/main.go', '../image-root.ts', '../image-archive.ts'];
  const recipe = await Promise.all([
    ...code.map((name) => readFile(new URL(name, import.meta.url), 'utf8')),
    debian.key,
    `${coredns} ${(await stat(coredns)).mtimeMs}`,
  ]);
  const folder = await cachedFolder('demo-images', recipe.join('\n'), async (result, work) => {
    const started = performance.now();
    log("images of the demo's pods: making them (once) …");
    const [sandbox, root] = [join(work, 'pause'), join(work, 'tools')];
    await mkdir(sandbox);
    await copyFile(join(debian.tree, 'usr/bin/catatonit'), join(sandbox, 'pause'));
    await makeRoot(root);
    await debian.copyPrograms(
      root,
      tools.split(' ').map((name) => `usr/bin/${name}`),
    );
    await alias(root, 'sh', 'dash');
    await alias(root, 'nc', 'nc.openbsd');
    await copyFile(coredns, join(root, 'coredns'));
    await chmod(join(root, 'coredns'), 0o755);
    await buildStatic(fileURLToPath(new URL('server', import.meta.url)), join(root, 'agnhost'));
    await writeImageArchive(join(result, 'images.tar'), [
      { names: [pause], root: sandbox, entrypoint: ['/pause', '-P'] },
      { names: [workloadImage], root, entrypoint: ['/agnhost'], command: ['pause'] },
    ]);
    log(`images of the demo's pods: ready after ${((performance.now() - started) / 1000).toFixed(1)} s`);
  });
  return { archive: join(folder, 'images.tar'), pause, agnhost: workloadImage, shell: workloadImage };
}
