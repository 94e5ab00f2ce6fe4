// "make image": writes the container images to dist/, an archive per image, as `ctr images import` and `docker load` take them.
// ARCH=arm64 or ARCH=amd64 chooses the architecture; without it the images are for this machine. ARCH=all writes OCI archives for both.
import { copyFile, stat } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { type Architecture, ownArchitecture } from './debian-programs.ts';
import type { BuiltImage } from './image-cache.ts';
import { writeImageIndex } from './image-index.ts';
import { releasedImages, useCompiledOvn } from './released-images.ts';

const wanted = process.env.ARCH || ownArchitecture;
if (wanted !== 'amd64' && wanted !== 'arm64' && wanted !== 'all') {
  console.error(`ARCH=${wanted}: write amd64, arm64 or all`);
  process.exit(2);
}
const architectures: readonly Architecture[] = wanted === 'all' ? ['amd64', 'arm64'] : [wanted];
const suffix = wanted === ownArchitecture ? '' : `-${wanted}`;

useCompiledOvn();
for (const [target, { build }] of Object.entries(releasedImages)) {
  const images: BuiltImage[] = [];
  for (const architecture of architectures) images.push(await build(console.log, architecture));
  const [{ archive, name }] = images as [BuiltImage];
  const file = `dist/${target}-image${suffix}.tar`;
  const path = fileURLToPath(new URL(`../${file}`, import.meta.url));
  if (images.length === 1) await copyFile(archive, path);
  else
    await writeImageIndex(
      path,
      images.map((image) => image.archive),
    );
  console.log(
    `image: ${file}, ${name}, ${architectures.join(' and ')}, ${Math.round((await stat(path)).size / 1e6)} MB`,
  );
}
