// The bundled programs in dist/. Tests of single files do not build them, so a bundle may be older than the code that a test is about.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const checked = new Set<string>();

/** Path of a program in dist/. Warns once if a source file is newer than the program. */
export function distribution(file: string): string {
  const path = join(root, 'dist', file);
  if (!checked.has(file)) {
    checked.add(file);
    const newer = newerSource(path);
    if (newer) console.warn(`dist/${file} is older than ${newer}: run "make build" to test the present code`);
  }
  return path;
}

function newerSource(program: string): string | undefined {
  const builtAt = statSync(program).mtimeMs;
  return ['src', 'operator']
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((name) => join(folder, String(name))))
    .find((name) => name.endsWith('.ts') && statSync(join(root, name)).mtimeMs > builtAt);
}
