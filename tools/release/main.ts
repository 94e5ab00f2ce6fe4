// Writes all files of a release into the folder of its argument. release.sh runs it in a new copy of the sources.
import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { largeClusterOvnVersion } from '../../operator/install/ovn-versions.ts';
import packageFile from '../../package.json' with { type: 'json' };
import { bgpImage } from '../bgp-image.ts';
import { dist } from '../bundles.ts';
import { cachePath } from '../cached-folder.ts';
import { run } from '../command.ts';
import { bundleCommand } from '../command-bundle.ts';
import { sha256Of } from '../download.ts';
import { dpdkImage } from '../dpdk-image.ts';
import { writeImageIndex } from '../image-index.ts';
import { imageNodeVersion } from '../node-binary.ts';
import { ovnImage, ovnPackages } from '../ovn-image.ts';
import { OvnUnavailableError } from '../ovn-root.ts';
import { productImage } from '../product-image.ts';
import { krewManifest, releaseNotes, writeChart, writePlugin } from './archives.ts';
import { type Artifact, billOfMaterials, imageComponents, npmComponents } from './sbom.ts';

const { version } = packageFile;
const [folder = 'dist/release'] = process.argv.slice(2);
const path = (name: string): string => join(folder, name);
const goVersion = (await run('go', ['env', 'GOVERSION'])).stdout.trim().replace(/^go/, '');

await rm(folder, { recursive: true, force: true });
await mkdir(folder, { recursive: true });
await writeFile(path('notes.md'), releaseNotes(await readFile('CHANGELOG.md', 'utf8'), version));

const names = {
  npm: `subnetes-${version}.tgz`,
  plugin: `kubectl-subnetes-${version}.tar.gz`,
  chart: `subnetes-chart-${version}.tgz`,
};
await run('npm', ['pack', '--silent', '--pack-destination', folder], { timeout: 300_000 });
await writePlugin(path(names.plugin), path(names.npm));
await writeChart(path(names.chart), version, process.env.REGISTRY || undefined);
const plugin = { file: names.plugin, sha256: await sha256Of(path(names.plugin)) };
await writeFile(path('subnetes.yaml'), krewManifest(version, plugin, process.env.REPOSITORY || undefined));

const inCommand = await npmComponents(await bundleCommand());
const contents = new Map([
  [names.npm, inCommand],
  [names.plugin, inCommand],
  [names.chart, []],
]);
const inPrograms = await npmComponents(JSON.parse(await readFile(dist('sources.json'), 'utf8')) as string[]);
const largeOvn: typeof ovnImage = (log, architecture) => ovnImage(log, architecture, largeClusterOvnVersion);
const missing = await Promise.all([
  ovnPackages(largeClusterOvnVersion, 'amd64'),
  ovnPackages(largeClusterOvnVersion, 'arm64'),
]).then(
  () => undefined,
  (error: unknown) => {
    if (error instanceof OvnUnavailableError) return error;
    throw error;
  },
);
for (const { stem, build, minified } of [
  { stem: 'subnetes-image', build: productImage, minified: inPrograms },
  { stem: 'subnetes-ovn-image', build: ovnImage, minified: [] },
  ...(missing ? [] : [{ stem: `subnetes-ovn-${largeClusterOvnVersion}-image`, build: largeOvn, minified: [] }]),
  { stem: 'subnetes-bgp-image', build: bgpImage, minified: [] },
  { stem: 'subnetes-dpdk-image', build: dpdkImage, minified: [] },
]) {
  const images = await Promise.all([build(console.log, 'amd64'), build(console.log, 'arm64')]);
  const archives = images.map(({ archive }) => archive);
  const name = `${stem}-${version}.tar`;
  await writeImageIndex(path(name), archives);
  const origins = { debian: cachePath('debian'), node: imageNodeVersion, go: goVersion };
  const found = await Promise.all(archives.map((archive) => imageComponents(archive, origins)));
  contents.set(name, [...minified, ...found.flat()]);
}

const artifacts: Artifact[] = [];
for (const [name, components] of contents) artifacts.push({ name, sha256: await sha256Of(path(name)), components });
const bill = billOfMaterials(version, artifacts, { node: process.versions.node, go: goVersion });
await writeFile(path(`subnetes-${version}.cdx.json`), `${JSON.stringify(bill, undefined, 2)}\n`);

const sums: string[] = [];
for (const name of (await readdir(folder)).sort()) {
  sums.push(`${await sha256Of(path(name))}  ${name}\n`);
  console.log(`release: ${path(name)}, ${((await stat(path(name))).size / 1e6).toFixed(1)} MB`);
}
await writeFile(path('SHA256SUMS'), sums.join(''));
if (missing) console.error(`release: do not publish it, because an image is missing. ${missing.message}`);
