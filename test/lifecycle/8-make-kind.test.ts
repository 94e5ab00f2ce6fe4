import assert from 'node:assert/strict';
import { mkdtemp, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { bgpImage } from '../../tools/bgp-image.ts';
import { nodeImage } from '../../tools/kind/node-image.ts';
import { kernelDatapath } from '../support/bed/datapath.ts';
import { artifacts, workingTree, workingTreeImages } from './support/artifacts.ts';
import { clusterName, machines, spare } from './support/cluster.ts';
import { progress, runAloud } from './support/progress.ts';
import { chapter, step } from './support/story.ts';
import { assertOvnVersion, assertReady, subnetes } from './support/subnetes.ts';
import { assertNetworkOn, startTraffic } from './support/traffic.ts';

chapter('make kind with podman', () => {
  // "make kind" belongs to a clone, and uses no file of a release.
  if (artifacts !== workingTree) return;

  step('creates a cluster in which the default images give pods a network', async (cluster) => {
    const { host } = cluster;
    await host.run(['kind', 'delete', 'cluster', `--name=${clusterName}`]);
    // The host reaches no registry with the Dockerfile's base images, so it gets the archives that "make image" writes.
    const images = await mkdtemp(join(host.directory, 'images-'));
    const [product, ovn] = await workingTreeImages('26.03');
    await symlink(product, join(images, 'subnetes-image.tar'));
    await symlink(ovn, join(images, 'subnetes-ovn-26.03-image.tar'));
    await symlink((await bgpImage(progress)).archive, join(images, 'subnetes-bgp-image.tar'));
    const settings = [`IMAGES=${images}`, `NODE_IMAGE=${(await nodeImage(progress)).name}`];
    if (!kernelDatapath) settings.push('DATAPATH=userspace');

    await runAloud(host.enter, ['make', 'kind', ...settings]);

    assert.deepEqual(await cluster.nodes(), machines);
    await assertOvnVersion(cluster, '26.03');
    await assertReady(cluster);
    await startTraffic(cluster);
    await assertNetworkOn(cluster, spare);
    await subnetes(cluster, 'check', 'connectivity');
  });
});
