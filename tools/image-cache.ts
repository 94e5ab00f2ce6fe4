// Container images that are built once for the same content and kept in the user's cache folder, which several checkouts share. What was
// not used for an hour is removed when another image is built.

import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rm, stat, utimes } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { cachePath } from './cached-folder.ts';
import { type Architecture, ownArchitecture } from './debian-programs.ts';
import { type ImageOptions, writeImageArchive } from './image-archive.ts';

/** An archive of one image, and the name under which it is loaded. */
export interface BuiltImage {
  readonly archive: string;
  readonly name: string;
}

/** What {@link cachedImage} makes. */
export interface ImageRecipe {
  /** `NAME:TAG`, in a release with its registry. */
  readonly name: string;
  readonly architecture: Architecture;
  /** Files whose change makes another image: what goes in, and the code that puts it there. */
  readonly sources: readonly (string | URL)[];
  /** Whatever else it depends on. */
  readonly versions: readonly string[];
  /** Fills an empty folder with the content of the image. */
  readonly fill: (root: string) => Promise<void>;
  readonly options?: Pick<ImageOptions, 'env' | 'labels' | 'base'>;
  readonly log?: ((line: string) => void) | undefined;
}

/** Finds or makes an image. */
export async function cachedImage(recipe: ImageRecipe): Promise<BuiltImage> {
  const { name, architecture, fill, log = () => {} } = recipe;
  const stem = `${basename(name).split(':', 1)[0]}-${architecture}`;
  const cache = cachePath('built-images', stem);
  const archive = join(cache, `${await keyOf(recipe)}.tar`);
  const now = new Date();
  const isThere = await utimes(archive, now, now).then(
    () => true,
    () => false,
  );
  if (!isThere) {
    const started = performance.now();
    log(`image ${name}, ${architecture}: building it …`);
    await mkdir(cache, { recursive: true });
    await removeUnused(cache);
    const root = await mkdtemp(join(cache, '.root-'));
    try {
      await fill(root);
      // A name without a registry means this one to every container runtime.
      const names = [name.includes('/') ? name : `docker.io/library/${name}`];
      await writeImageArchive(archive, [{ names, root, architecture, ...recipe.options }]);
    } finally {
      await rm(root, { recursive: true, force: true });
    }
    log(`image ${name}, ${architecture}: built after ${((performance.now() - started) / 1000).toFixed(1)} s`);
  }
  return { archive, name };
}

/** Removes what was not used for an hour: archives, and work folders of builds that were killed. */
async function removeUnused(cache: string): Promise<void> {
  for (const name of await readdir(cache)) {
    const path = join(cache, name);
    const used = (await stat(path).catch(() => undefined))?.mtimeMs ?? Date.now();
    if (used < Date.now() - 60 * 60 * 1000) await rm(path, { recursive: true, force: true });
  }
}

async function keyOf({ name, architecture, sources, versions, options }: ImageRecipe): Promise<string> {
  const code = [
    'image-cache.ts',
    'image-archive.ts',
    'image-root.ts',
    'debian-programs.ts',
    'image-packages.ts',
    'licences.ts',
    'node-binary.ts',
  ];
  const files = [...sources, ...code.map((file) => new URL(file, import.meta.url))];
  const hash = createHash('sha256').update(JSON.stringify([name, architecture, ownArchitecture, versions, options]));
  for (const text of await Promise.all(files.map((file) => readFile(file)))) hash.update(text);
  return hash.digest('hex').slice(0, 16);
}
