// The bill of materials of a release. It is read from what was built: a program of unknown origin in an image is an error.
// Format: CycloneDX 1.6, without a time or a serial number, so that the same release has the same bill.
import { createHash } from 'node:crypto';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pluginInImage } from '../../operator/install/programs.ts';
import { run } from '../command.ts';
import { controlFolder } from '../debian-programs.ts';

/** Software of another project. */
export interface Component {
  readonly name: string;
  readonly version: string;
  readonly purl: string;
  readonly licenses?: readonly [{ readonly expression: string }];
}

/** A file of the release. */
export interface Artifact {
  readonly name: string;
  readonly sha256: string;
  readonly components: readonly Component[];
}

/** Where the programs of images come from. */
export interface Origins {
  /** The folder in which `DebianPrograms` has unpacked its packages. */
  readonly debian: string;
  /** The versions of Node.js and Go. */
  readonly node: string;
  readonly go: string;
}

/** The npm packages that the sources of a bundle belong to. */
export function npmComponents(sources: readonly string[]): Promise<readonly Component[]> {
  const folders = sources.flatMap((path) => /node_modules\/(?:.*node_modules\/)?(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
  return Promise.all(
    [...new Set(folders)].map(async (folder): Promise<Component> => {
      const text = await readFile(new URL(`../../${folder}/package.json`, import.meta.url), 'utf8');
      const { name, version, license } = JSON.parse(text) as { name: string; version: string; license?: unknown };
      const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
      return { name, version, purl, ...(typeof license === 'string' ? { licenses: [{ expression: license }] } : {}) };
    }),
  );
}

/**
 * What an image holds of other projects, except in minified bundles.
 * @param archive one image, as `writeImageArchive` writes it
 * @throws Error for a program or a library that comes from none of the origins
 */
export async function imageComponents(archive: string, origins: Origins): Promise<readonly Component[]> {
  const root = await mkdtemp(join(tmpdir(), 'subnetes-sbom-'));
  try {
    await run('tar', ['-C', root, '-xf', archive]);
    const [{ Layers }] = JSON.parse(await readFile(join(root, 'manifest.json'), 'utf8')) as [{ Layers: string[] }];
    for (const layer of Layers) await run('tar', ['-C', root, '-xf', join(root, layer)]);
    await Promise.all(Layers.map((layer) => rm(join(root, layer))));
    const owners = await debianFiles(origins.debian);
    const ofOthers: Readonly<Record<string, Component>> = {
      '/usr/bin/node': { name: 'node', version: origins.node, purl: `pkg:generic/node@${origins.node}` },
      [pluginInImage]: { name: 'stdlib', version: origins.go, purl: `pkg:golang/stdlib@${origins.go}` },
    };
    const found: Component[] = [];
    for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
      if (!entry.isFile()) continue;
      const file = join(entry.parentPath, entry.name);
      const path = `/${relative(root, file)}`;
      const bytes = await readFile(file);
      // A bundle that is not minified names its sources in comments.
      if (path.endsWith('.js'))
        found.push(...(await npmComponents(bytes.toString().match(/^\/\/ node_modules\/.+$/gm) ?? [])));
      if (bytes.toString('latin1', 0, 4) !== '\x7fELF') continue;
      const component = ofOthers[path] ?? owners.get(createHash('md5').update(bytes).digest('hex'));
      if (component === undefined) throw new Error(`the origin of ${path} in the image is unknown`);
      found.push(component);
    }
    return found;
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

/** The packages of all unpacked files, by the checksums that the packages list. */
async function debianFiles(cache: string): Promise<ReadonlyMap<string, Component>> {
  const owners = new Map<string, Component>();
  for (const tree of (await readdir(cache)).sort()) {
    const controls = join(cache, tree, controlFolder);
    for (const folder of (await readdir(controls).catch(() => [])).sort()) {
      const control = await readFile(join(controls, folder, 'control'), 'utf8');
      const field = (name: string): string => new RegExp(`^${name}: (\\S+)`, 'm').exec(control)?.[1] ?? '';
      const [name, version] = [field('Package'), field('Version')];
      // Debian's security notices name the source package.
      const qualifiers = `arch=${field('Architecture')}&distro=${tree.split('-')[0]}&upstream=${field('Source') || name}`;
      const purl = `pkg:deb/debian/${encodeURIComponent(name)}@${encodeURIComponent(version)}?${qualifiers}`;
      const sums = await readFile(join(controls, folder, 'md5sums'), 'utf8').catch(() => '');
      for (const line of sums.split('\n')) owners.set(line.slice(0, 32), { name, version, purl });
    }
  }
  return owners;
}

/** @param tools the versions of what built the release, by name */
export function billOfMaterials(
  version: string,
  artifacts: readonly Artifact[],
  tools: Readonly<Record<string, string>>,
): unknown {
  const used = new Map(artifacts.flatMap(({ components }) => components.map((each) => [each.purl, each] as const)));
  const licenses = [{ expression: 'Apache-2.0' }];
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: {
      component: { type: 'application', 'bom-ref': 'subnetes', name: 'subnetes', version, licenses },
      tools: { components: Object.entries(tools).map(([name, version]) => ({ type: 'application', name, version })) },
    },
    components: [
      ...artifacts.map(({ name, sha256 }) => ({
        type: 'file',
        'bom-ref': name,
        name,
        hashes: [{ alg: 'SHA-256', content: sha256 }],
      })),
      ...[...used.keys()].sort().map((purl) => ({ type: 'library', 'bom-ref': purl, ...used.get(purl) })),
    ],
    dependencies: [
      { ref: 'subnetes', dependsOn: artifacts.map(({ name }) => name) },
      ...artifacts.map(({ name, components }) => ({
        ref: name,
        dependsOn: [...new Set(components.map(({ purl }) => purl))].sort(),
      })),
    ],
  };
}
