// For the Dockerfile: writes the files of an image into a folder. Arguments: the image, amd64 or arm64, the folder.
import { releasedImages, useCompiledOvn } from './released-images.ts';

const [image = '', architecture, folder] = process.argv.slice(2);
const fill = releasedImages[image]?.fill;
if (fill === undefined || (architecture !== 'amd64' && architecture !== 'arm64') || folder === undefined) {
  console.error(`write: image-folder.ts ${Object.keys(releasedImages).join('|')} amd64|arm64 FOLDER`);
  process.exit(2);
}
useCompiledOvn();
await fill(folder, architecture, console.log);
