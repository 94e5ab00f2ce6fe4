// The files that "make release" has written into the folder RELEASE.
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import packageFile from '../../../package.json' with { type: 'json' };
import { run } from '../../../tools/command.ts';

export const { version } = packageFile;

export const release = resolve(process.env.RELEASE || 'dist/release');

if (!existsSync(join(release, 'SHA256SUMS')))
  throw new Error(`${release} has no release: run "make release" first, or name another folder with RELEASE`);

/** Writes the files of an image into a new folder. skopeo chooses the architecture from the index, as a node does. */
export async function unpackImage(image: string, architecture: string, root: string): Promise<void> {
  const [archive, blobs] = [join(release, `${image}-image-${version}.tar`), `${root}-blobs`];
  await run('skopeo', ['--override-arch', architecture, 'copy', `oci-archive:${archive}`, `dir:${blobs}`]);
  await mkdir(root);
  for (const { digest } of JSON.parse(await readFile(join(blobs, 'manifest.json'), 'utf8')).layers)
    await run('tar', ['-C', root, '-xf', join(blobs, digest.replace('sha256:', ''))]);
  await rm(blobs, { recursive: true });
}
