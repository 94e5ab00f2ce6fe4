// "make image": writes the container images to dist/, an archive per image, as `ctr images import` and `docker load` take them.
// ARCH=arm64 or ARCH=amd64 chooses the architecture; without it the images are for this machine. ARCH=all writes OCI archives for both.
// OVN=26.03 also writes the image of the bundled OVN with that version.
import { copyFile, stat } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { defaultOvnVersion, ovnVersions } from '../operator/install/ovn-versions.ts';
import { bgpImage } from './bgp-image.ts';
import { type Architecture, ownArchitecture } from './debian-programs.ts';
import { dpdkImage } from './dpdk-image.ts';
import type { BuiltImage } from './image-cache.ts';
import { writeImageIndex } from './image-index.ts';
import { ovnImage } from './ovn-image.ts';
import { OvnUnavailableError } from './ovn-root.ts';
import { productImage } from './product-image.ts';

const wanted = process.env.ARCH || ownArchitecture;
if (wanted !== 'amd64' && wanted !== 'arm64' && wanted !== 'all') {
  console.error(`ARCH=${wanted}: write amd64, arm64 or all`);
  process.exit(2);
}
const ovn = ovnVersions.find((each) => each === (process.env.OVN || defaultOvnVersion));
if (ovn === undefined) {
  console.error(`OVN=${process.env.OVN}: write ${ovnVersions.join(' or ')}`);
  process.exit(2);
}
const otherOvn: typeof ovnImage = (log, architecture) =>
  ovnImage(log, architecture, ovn).catch((error: unknown) => {
    if (!(error instanceof OvnUnavailableError)) throw error;
    console.error(error.message);
    return process.exit(1);
  });
const architectures: readonly Architecture[] = wanted === 'all' ? ['amd64', 'arm64'] : [wanted];
const suffix = wanted === ownArchitecture ? '' : `-${wanted}`;

for (const [stem, build] of Object.entries({
  'subnetes-image': productImage,
  'subnetes-ovn-image': ovnImage,
  'subnetes-bgp-image': bgpImage,
  ...(ovn === defaultOvnVersion ? {} : { [`subnetes-ovn-${ovn}-image`]: otherOvn }),
  'subnetes-dpdk-image': dpdkImage,
})) {
  const images: BuiltImage[] = [];
  for (const architecture of architectures) images.push(await build(console.log, architecture));
  const [{ archive, name }] = images as [BuiltImage];
  const file = `dist/${stem}${suffix}.tar`;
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
