// Container images made of folders: an archive as "docker save" writes it, which every container runtime can load.
// Format: Docker Image Specification v1.2, "Combined Image JSON + Filesystem Changeset Format".
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { run } from './command.ts';

/** One image of an archive. */
export interface ImageOptions {
  /** Full names with tags. */
  readonly names: readonly string[];
  /** Folder whose content is the image's root; images of one archive with the same folder share the layer. */
  readonly root: string;
  /** Files of the root that get a first layer of their own. Images with the same ones share it in registries and on nodes. */
  readonly base?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly labels?: Readonly<Record<string, string>>;
  /** As container runtimes name it: amd64, arm64; this machine's when absent. */
  readonly architecture?: string;
}

/** Options of tar with which the same folder makes the same bytes: names in order, no times, everything root's. */
export const neutralTar = ['--sort=name', '--mtime=@0', '--owner=0', '--group=0', '--numeric-owner'];

/** Writes an archive of images; the file appears when it is whole. */
export async function writeImageArchive(file: string, images: readonly ImageOptions[]): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  const work = await mkdtemp(join(dirname(file), '.archive-'));
  try {
    const layers = new Map<string, readonly string[]>();
    const manifest: unknown[] = [];
    const parts = new Set<string>();
    for (const image of images) {
      const digests = layers.get(image.root) ?? (await writeLayers(work, image));
      layers.set(image.root, digests);
      for (const digest of digests) parts.add(`${digest}.tar`);
      const config = JSON.stringify(imageConfig(image, digests));
      const name = `${createHash('sha256').update(config).digest('hex')}.json`;
      await writeFile(join(work, name), config);
      parts.add(name);
      manifest.push({ Config: name, RepoTags: image.names, Layers: digests.map((digest) => `${digest}.tar`) });
    }
    await writeFile(join(work, 'manifest.json'), JSON.stringify(manifest));
    await run('tar', ['-C', work, ...neutralTar, '-cf', join(work, 'archive'), 'manifest.json', ...parts]);
    await rename(join(work, 'archive'), file);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

async function writeLayers(work: string, { root, base = [] }: ImageOptions): Promise<readonly string[]> {
  const first = ['--no-recursion', ...new Set(base.flatMap(withFolders))];
  return [
    ...(base.length > 0 ? [await writeLayer(work, root, first)] : []),
    await writeLayer(work, root, [...base.map((file) => `--exclude=./${file}`), '.']),
  ];
}

const withFolders = (path: string): readonly string[] =>
  path === '.' ? [] : [...withFolders(dirname(path)), `./${path}`];

/** @param selection the arguments of tar that name the files */
async function writeLayer(work: string, root: string, selection: readonly string[]): Promise<string> {
  const layer = join(work, 'layer');
  await run('tar', ['-C', root, ...neutralTar, '-cf', layer, ...selection]);
  const hash = createHash('sha256');
  await pipeline(createReadStream(layer), hash);
  const digest = hash.digest('hex');
  await rename(layer, join(work, `${digest}.tar`));
  return digest;
}

function imageConfig(image: ImageOptions, digests: readonly string[]): unknown {
  return {
    architecture: image.architecture ?? (process.arch === 'x64' ? 'amd64' : process.arch),
    os: 'linux',
    config: {
      Env: Object.entries({ PATH: '/usr/sbin:/usr/bin:/sbin:/bin', ...image.env }).map(
        ([name, value]) => `${name}=${value}`,
      ),
      ...(image.entrypoint === undefined ? {} : { Entrypoint: image.entrypoint }),
      ...(image.command === undefined ? {} : { Cmd: image.command }),
      ...(image.labels === undefined ? {} : { Labels: image.labels }),
      WorkingDir: '/',
    },
    rootfs: { type: 'layers', diff_ids: digests.map((digest) => `sha256:${digest}`) },
    history: digests.map(() => ({ created_by: 'subnetes' })),
  };
}
