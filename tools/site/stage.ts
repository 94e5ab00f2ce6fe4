/** Part of `make docs`: copies README.md, and all that its links lead to, into the folder from which VitePress builds the site. */
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const repository = fileURLToPath(new URL('../../', import.meta.url));
const staged = fileURLToPath(new URL('pages', import.meta.url));

const isPage = (path: string): boolean => path.endsWith('.md');
const isPicture = (path: string): boolean => /\.(png|svg)$/.test(path);

/** The paths in links, and in the definitions of reference links. */
const localLinks = /(?<=\]\(|^\[[\w-]+\]: )(?![a-z]+:)[^)\s#]+/gm;

/** A README is its folder's index, except at the root, which has the landing page. Source files get an ending with which browsers show them. */
function sitePath(path: string): string {
  if (path === 'README.md') return 'overview.md';
  if (isPage(path)) return path.replace(/README\.md$/, 'index.md');
  return isPicture(path) ? path : `${path}.txt`;
}

await rm(staged, { recursive: true, force: true });
await cp(new URL('landing.md', import.meta.url), join(staged, 'index.md'));
// The loop also visits the paths that it adds.
const paths = new Set(['README.md']);
for (const path of paths) {
  const source = join(repository, path);
  const target = join(staged, sitePath(path));
  if (isPage(path)) {
    const text = (await readFile(source, 'utf8')).replaceAll(localLinks, (link) => {
      const linked = join(dirname(path), link);
      paths.add(linked);
      return relative(dirname(path), sitePath(linked));
    });
    await mkdir(dirname(target), { recursive: true });
    // The highlighter has no grammar for PromQL, and warns of each such block.
    await writeFile(target, text.replaceAll('```promql', '```text'));
  } else {
    // VitePress takes what a page links to from "public", and what it embeds from beside it.
    await cp(source, join(staged, 'public', sitePath(path)));
    if (isPicture(path)) await cp(source, target);
  }
}
