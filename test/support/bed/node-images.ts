// The folder of a containerd that has the images of tests, made by the first real node and kept in the user's cache folder. Others begin
// with links to its files: to import the images takes a node more CPU time than everything else about its start.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, utimes } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { cachePath } from '../../../tools/cached-folder.ts';
import { run } from '../../../tools/command.ts';
import { removeUnused } from './installed-data.ts';

const cache = cachePath('node-images');

/** What the images on a node depend on. */
export interface NodeImages {
  /** Version of containerd. */
  readonly version: string;
  /** Paths of archives, whose names change with their content. */
  readonly archives: readonly string[];
}

/** Makes a containerd import an archive into its folder, and stops it. */
type Import = (archive: string) => Promise<void>;

const keptFolder = ({ version, archives }: NodeImages): string => {
  const key = createHash('sha256').update(JSON.stringify([version, ...archives]));
  return join(cache, key.digest('hex').slice(0, 16));
};

/** The nodes of this process take turns, so that one imports and the others take what it has kept. */
let turn: Promise<unknown> = Promise.resolve();

/** Makes the folder of a containerd that has yet to start. One that is there from an earlier life of the node stays. */
export async function provideImages(images: NodeImages, folder: string, importThem: Import): Promise<void> {
  await mkdir(dirname(folder), { recursive: true });
  if (existsSync(folder)) return;
  const provided = turn.then(() => provide(images, folder, importThem));
  turn = provided.catch(() => {});
  await provided;
}

// The archives that change least come first: a new build of the product is imported on top of the images of tests.
async function provide(images: NodeImages, folder: string, importThem: Import): Promise<void> {
  const { version, archives } = images;
  if (archives.length === 0) return;
  const kept = keptFolder(images);
  const now = new Date();
  const isKept = await utimes(kept, now, now).then(
    () => true,
    () => false,
  );
  if (isKept) return copyByLinks(kept, folder);
  await provide({ version, archives: archives.slice(0, -1) }, folder, importThem);
  await importThem(archives.at(-1)!);
  await keepImages(images, folder);
}

/** Keeps the folder of a containerd that has imported the images and has stopped. */
async function keepImages(of: NodeImages, folder: string): Promise<void> {
  await mkdir(cache, { recursive: true });
  // Each build of the product adds hundreds of MiB.
  await removeUnused(cache, 2);
  const work = await mkdtemp(join(cache, '.new-'));
  try {
    await copyByLinks(folder, join(work, 'containerd'));
    // Another node may have kept the same in the meantime.
    await rename(join(work, 'containerd'), keptFolder(of)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOTEMPTY' && error.code !== 'EEXIST') throw error;
    });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Copies a containerd's folder. It changes its databases in place, and of everything else only adds and removes whole files. */
async function copyByLinks(from: string, to: string): Promise<void> {
  // Links lead to no other file system.
  await run('cp', ['--archive', '--link', from, to]).catch(async () => {
    await rm(to, { recursive: true, force: true });
    await run('cp', ['--archive', from, to]);
  });
  const databases = (await readdir(from, { recursive: true })).filter((name) => name.endsWith('.db'));
  for (const name of databases)
    await run('cp', ['--archive', '--remove-destination', join(from, name), join(to, name)]);
}
