import assert from 'node:assert/strict';
import { imageIn, worker } from './support/cluster.ts';
import { until } from './support/progress.ts';
import { chapter, step } from './support/story.ts';
import {
  assertOvnVersion,
  assertReady,
  currentImages,
  inSystem,
  install,
  installPreviousRelease,
} from './support/subnetes.ts';
import { assertNetworkOn, startTraffic, survives } from './support/traffic.ts';

chapter('an upgrade from commit fdd602e on kind', () => {
  step('installs that release beside kube-proxy', async (cluster) => {
    assert.match(await installPreviousRelease(cluster), /the distribution is kind/);
    await startTraffic(cluster);
    await assertOvnVersion(cluster, '25.03');
  });

  step('replaces every program, and keeps OVN 25.03', async (cluster) => {
    await startTraffic(cluster);
    const archives = await currentImages('25.03');
    await cluster.loadImages(archives, await cluster.nodes());
    await survives(cluster, () => install(cluster));
    // Two releases may share a tag, so only the IDs tell which one runs.
    const current = (await Promise.all(archives.map(imageIn))).map(({ id }) => id);
    await until('all containers run the new images', 60, async () => {
      const running = await cluster.get('.items[*].status.containerStatuses[*].imageID', 'pods', inSystem);
      assert.deepEqual(new Set(running), new Set(current));
    });
    await assertOvnVersion(cluster, '25.03');
    await assertReady(cluster);
    await assertNetworkOn(cluster, worker);
    // That release did not mark its files with the cluster's identity. They must not be taken for another cluster's.
    for (const node of await cluster.nodes())
      assert.equal(await cluster.on(node, 'find', '/var/lib/subnetes', '-name', 'set-aside'), '');
  });

  step('moves to OVN 26.03 when it is asked to', async (cluster) => {
    await cluster.loadImages(await currentImages('26.03'));
    await survives(cluster, () => install(cluster, '--ovn-version=26.03'));
    await assertOvnVersion(cluster, '26.03');
    await assertReady(cluster);
  });

  step('refuses to go back to OVN 25.03', async (cluster) => {
    await assert.rejects(install(cluster, '--ovn-version=25.03'), /do not go back to 25\.03/);
    await assertOvnVersion(cluster, '26.03');
  });
});
