// For the Dockerfile: writes the files of a layer into a folder. Arguments: an image or "node", amd64 or arm64, the folder.
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { copyNode, nodeInImage } from './node-binary.ts';
import { releasedImages, useCompiledOvn } from './released-images.ts';

const [image = '', architecture, folder] = process.argv.slice(2);
const fill = image === 'node' ? copyNode : releasedImages[image]?.fill;
if (fill === undefined || (architecture !== 'amd64' && architecture !== 'arm64') || folder === undefined) {
  console.error(`write: image-folder.ts node|${Object.keys(releasedImages).join('|')} amd64|arm64 FOLDER`);
  process.exit(2);
}
useCompiledOvn();
await mkdir(join(folder, dirname(nodeInImage)), { recursive: true });
await fill(folder, architecture, console.log);
if (image !== 'node') await rm(join(folder, nodeInImage), { force: true });
