/** Finds and reads manifests: files, folders, and `-` for standard input, in the encodings in which editors and shells save them. */
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { ownKind } from '../../../src/manifests/complete.ts';
import { type ManifestFile, type ManifestObject, readManifest } from '../../../src/manifests/documents.ts';
import { knownKind } from '../../../src/manifests/server/kinds.ts';
import { paced } from '../../../src/manifests/tick.ts';
import { fieldFindings, type LintFinding, textFindings } from '../../../src/preview/lint/lint.ts';
import { UsageError } from '../errors.ts';
import { doing } from '../report.ts';

/** A manifest and its text. */
export interface NamedManifest extends ManifestFile {
  readonly file: string;
  readonly text: string;
}

/** Of all files together. Reading takes about 30 times as much memory. */
const mostMiB = 32;

/** Reads every manifest below the paths, in the order of the names. @throws UsageError when a path holds none, or they are too large */
export async function readManifests(paths: readonly string[]): Promise<readonly NamedManifest[]> {
  const files = (await Promise.all(paths.map(manifestsIn))).flat();
  const contents: Buffer[] = [];
  let size = 0;
  // All before the first is parsed, and by streams: a pipe does not tell its size.
  for (const file of files) {
    const chunks: Buffer[] = [];
    for await (const chunk of chunksOf(file)) {
      size += chunk.length;
      if (size > mostMiB * 2 ** 20)
        throw new UsageError(
          `with ${shown(file)} the input has more than ${mostMiB} MiB: name fewer files, or leave out kinds such as ConfigMap and Secret`,
        );
      chunks.push(chunk);
    }
    contents.push(Buffer.concat(chunks));
  }
  const step = paced(() => doing(`reading ${files.length} files`));
  return files.map((file, index) => {
    step();
    const text = decode(file, contents[index]!);
    return { file, text, ...readManifest(file, text, () => doing(`reading ${shown(file)}`)) };
  });
}

const shown = (file: string): string => (file === '-' ? 'standard input' : file);

async function* chunksOf(file: string): AsyncGenerator<Buffer> {
  try {
    yield* file === '-' ? process.stdin : createReadStream(file);
  } catch (error) {
    throw new UsageError(`can't read ${shown(file)}: ${(error as Error).message}`);
  }
}

/** A finding, with the object that it is about. */
export interface Found extends LintFinding {
  readonly about?: ManifestObject;
}

/** What is wrong with the texts, and with each object alone. */
export function findingsIn(manifests: readonly ManifestFile[]): readonly Found[] {
  const step = paced(() => doing('checking the objects'));
  return manifests.flatMap((manifest) => [
    ...textFindings(manifest),
    ...manifest.documents.flatMap((document) => {
      step();
      return fieldFindings(document).map((finding) => ({ ...finding, about: document.object }));
    }),
  ]);
}

/** `FILE:LINE: message`. */
export const located = ({ place, message }: LintFinding): string => `${place.file}:${place.line}: ${message}`;

/** @throws UsageError for the first of the findings */
export function refuse([first]: readonly LintFinding[]): void {
  if (first) throw new UsageError(`${located(first)}\nsubnetes lint shows every mistake`);
}

/** Whether nothing can be done with an object. Of Kubernetes' own kinds a part is enough, and so is a value that the server would refuse. */
export const isFatal = ({ severity, cause, about }: Found): boolean =>
  severity === 'error' &&
  (about === undefined ||
    cause === 'type' ||
    ownKind(about) !== undefined ||
    (knownKind(about) !== undefined && about.kind === 'ClusterNetworkPolicy'));

/** The objects of every manifest below the paths, without empty values. @throws UsageError when one cannot be read */
export async function readObjects(paths: readonly string[]): Promise<readonly ManifestObject[]> {
  const manifests = await readManifests(paths);
  refuse(findingsIn(manifests).filter(isFatal));
  return manifests.flatMap(({ documents }) => documents.map(({ object }) => object));
}

/** Another text whenever a manifest below the paths was written, added or removed. */
export async function versionOf(paths: readonly string[]): Promise<string> {
  const files = (await Promise.all(paths.map(manifestsIn))).flat().filter((file) => file !== '-');
  const versions = files.map(async (file) => {
    const { mtimeMs, size } = await stat(file);
    return `${file} ${mtimeMs} ${size}`;
  });
  return (await Promise.all(versions)).join('\n');
}

async function manifestsIn(path: string): Promise<readonly string[]> {
  if (path === '-') return [path];
  const found = await stat(path).catch(() => undefined);
  if (!found) throw new UsageError(`there is no file or folder ${path}`);
  if (!found.isDirectory()) return [path];
  const names = await readdir(path, { recursive: true });
  const manifests = names.filter(
    (name) => /\.(ya?ml|json)$/i.test(name) && !/(^|[\\/])(node_modules|\.git)[\\/]/.test(name),
  );
  if (manifests.length === 0) throw new UsageError(`folder ${path} has no .yaml, .yml or .json file`);
  return manifests.sort().map((name) => join(path, name));
}

/** UTF-8, or UTF-16 with a byte-order mark, as PowerShell's `>` writes it. */
function decode(file: string, content: Buffer): string {
  const encoding =
    content[0] === 0xff && content[1] === 0xfe
      ? 'utf-16le'
      : content[0] === 0xfe && content[1] === 0xff
        ? 'utf-16be'
        : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    throw new UsageError(`${shown(file)} is neither UTF-8 nor UTF-16: save it as UTF-8`);
  }
}
