// One cluster of three real nodes for several test files of a mocha process, one file after the other. A file leaves the nodes Ready, and no
// pods. When the cluster goes down, nothing of it may be left on this machine.
import type { Context } from 'mocha';
import { demoImages } from '../../../tools/demo/images.ts';
import { assertNothingLeft, startedBy } from '../expect/bed-residue.ts';
import type { Cluster } from './cluster.ts';
import { realCluster } from './real-cluster.ts';

let shared: Cluster | undefined;

// This module is imported while mocha loads a test file, so this is a hook of the whole process.
after(async function () {
  this.timeout(60_000);
  if (shared === undefined) return;
  const { bed } = shared;
  const processes = startedBy(bed.directory);
  await shared.down();
  if (process.env.KEEP !== '1') await assertNothingLeft(bed, processes);
});

/** The shared cluster: nodes n1, n2 and n3, with the demo's images. On a machine that can't have one the tests of the context's suite are skipped. */
export async function borrowCluster(context: Context): Promise<Cluster> {
  shared ??= await realCluster(context, { nodes: 3, ownImages: await demoImages(console.error) });
  return shared;
}
