import { artifacts } from './support/artifacts.ts';
import { worker } from './support/cluster.ts';
import { chapter, step } from './support/story.ts';
import { assertImages, assertOvnVersion, assertReady, datapathFlags, install, uninstall } from './support/subnetes.ts';
import { assertNetworkOn, recreateDnsPods, startTraffic, stopTraffic, survives } from './support/traffic.ts';

chapter('an installation with OVN 25.03', () => {
  step('keeps that OVN when the installer runs again without the flag', async (cluster) => {
    await artifacts.provideImages(cluster, '25.03');
    await recreateDnsPods(cluster);
    await install(cluster, '--ovn-version=25.03', ...datapathFlags);
    await startTraffic(cluster);
    await survives(cluster, () => install(cluster, '--skip-pod-test'));
    await assertImages(cluster, '25.03');
    await assertOvnVersion(cluster, '25.03');
    await assertReady(cluster);
    await assertNetworkOn(cluster, worker);
  });

  step('moves to OVN 26.03 when it is asked to', async (cluster) => {
    await artifacts.provideImages(cluster, '26.03');
    await survives(cluster, () => install(cluster, '--ovn-version=26.03'));
    await assertImages(cluster, '26.03');
    await assertOvnVersion(cluster, '26.03');
    await assertReady(cluster);
  });

  step('is uninstalled', async (cluster) => {
    await stopTraffic(cluster);
    await uninstall(cluster);
  });
});
