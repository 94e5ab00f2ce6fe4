// For the Dockerfile: writes the files of an image into a folder. Arguments: the image, amd64 or arm64, the folder.
import { fillBgpRoot } from './bgp-image.ts';
import { fillDpdkRoot } from './dpdk-image.ts';
import { fillOvnRoot } from './ovn-image.ts';
import { fillProductRoot } from './product-image.ts';

const [image = '', architecture, folder] = process.argv.slice(2);
const fill = {
  subnetes: fillProductRoot,
  'subnetes-ovn': fillOvnRoot,
  'subnetes-bgp': fillBgpRoot,
  'subnetes-dpdk': fillDpdkRoot,
}[image];
if (fill === undefined || (architecture !== 'amd64' && architecture !== 'arm64') || folder === undefined) {
  console.error('write: image-folder.ts subnetes|subnetes-ovn|subnetes-bgp|subnetes-dpdk amd64|arm64 FOLDER');
  process.exit(2);
}
await fill(folder, architecture, console.log);
