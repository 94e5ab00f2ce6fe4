// Selected pods of the default Vpc reach private Vpcs at their own addresses, in one direction. extended/platform-access.test.ts has the variants.

import { chosenOvnVersion } from '../../tools/ovn-root.ts';
import type { Cluster } from '../support/bed/cluster.ts';
import { type PlatformTenants, platformTenants, untilClosed, untilReaches } from '../support/bed/platform-tenants.ts';
import { borrowCluster, returnCluster } from '../support/bed/shared-cluster.ts';
import { vpc } from '../support/expect/objects.ts';

(chosenOvnVersion() === '26.03' ? describe : describe.skip)('platform access', function () {
  this.timeout(240_000);
  let cluster: Cluster;
  let scene: PlatformTenants;

  before(async () => {
    cluster = await borrowCluster();
    scene = await platformTenants(cluster);
  });

  after(returnCluster);

  it('lets a client reach pods and ClusterIPs without NAT, on its own node and on another', async () => {
    for (const server of [scene.red, scene.blue]) await untilReaches(scene.client, server);
  });

  it('opens nothing else', async () => {
    const { red, blue, client, stranger } = scene;
    await Promise.all([untilClosed(stranger.from, red), untilClosed(red.from, client), untilClosed(blue.from, red)]);
  });

  it('ends for one tenant with its field', async () => {
    await cluster.apply(vpc('red'));
    await untilClosed(scene.client.from, scene.red);
    await untilReaches(scene.client, scene.blue);
  });
});
