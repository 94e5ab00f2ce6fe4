// Version 0.4.0, from which the story upgrades. It was published in no registry, so its images are loaded into the nodes.
import { join } from 'node:path';
import { run } from '../../../tools/command.ts';
import { ownArchitecture } from '../../../tools/debian-programs.ts';
import { builtRelease } from '../../support/bed/release.ts';
import type { KindCluster } from './cluster.ts';
import { progress, runAloud } from './progress.ts';
import { datapathFlags, timeout } from './subnetes.ts';

/** Runs in that version's checkout, whose "make image" would build all five images. */
const buildImages = `
import { releasedImages, useCompiledOvn } from './tools/released-images.ts';
const [architecture, ...targets] = process.argv.slice(1);
useCompiledOvn();
for (const target of targets) console.log((await releasedImages[target].build(console.error, architecture)).archive);`;

const checkout = (): Promise<string> => builtRelease(5, progress, { images: false });

/** Builds the two images that every node needs with that version's own tools, and returns their archives. */
async function previousImages(): Promise<readonly string[]> {
  progress('finding or building the images of 0.4.0');
  const targets = ['subnetes', 'subnetes-ovn-26.03'];
  const args = ['--import=tsx', '--input-type=module', '--eval', buildImages, ownArchitecture, ...targets];
  const { stdout } = await run(process.execPath, args, { cwd: await checkout(), timeout: 40 * 60_000 });
  return stdout.trim().split('\n');
}

/** Installs that version with its own command and images, and returns all that the command printed. */
export async function installPreviousRelease(cluster: KindCluster): Promise<string> {
  await cluster.loadImages(await previousImages(), await cluster.nodes());
  const command = join(await checkout(), 'dist/cli/subnetes.js');
  return runAloud(cluster.host.enter, ['node', command, 'install', timeout, ...datapathFlags]);
}
