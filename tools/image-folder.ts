// For the Dockerfile: writes the files of an image into a folder. Arguments: subnetes or subnetes-ovn, amd64 or arm64, the folder.
import { fillOvnRoot } from './ovn-image.ts';
import { fillProductRoot } from './product-image.ts';

const [image, architecture, folder] = process.argv.slice(2);
if (
  (image !== 'subnetes' && image !== 'subnetes-ovn') ||
  (architecture !== 'amd64' && architecture !== 'arm64') ||
  folder === undefined
) {
  console.error('write: image-folder.ts subnetes|subnetes-ovn amd64|arm64 FOLDER');
  process.exit(2);
}
await (image === 'subnetes' ? fillProductRoot : fillOvnRoot)(folder, architecture, console.log);
