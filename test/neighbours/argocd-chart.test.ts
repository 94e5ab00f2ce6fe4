// The real Argo CD installs the chart of Subnetes into a cluster that has no network and none of our CRDs.

import assert from 'node:assert/strict';
import { cp } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { helmBinary } from '../../tools/helm/build.ts';
import { neighbourPrograms } from '../../tools/neighbours/index.ts';
import { bundledImages, ovnSettings } from '../support/bed/bundled.ts';
import { Cluster } from '../support/bed/cluster.ts';
import { removePlugins } from '../support/bed/installed.ts';
import { application, commit, startArgoCD, synced } from '../support/neighbours/argocd.ts';
import { get, Neighbour } from '../support/neighbours/neighbour.ts';
import { assertReaches } from '../support/packets/traffic.ts';

describe('the chart of Subnetes in Argo CD', function () {
  this.timeout(420_000);
  let cluster: Cluster;
  let argo: Neighbour;

  before(async function () {
    this.timeout(1_200_000);
    const folders = [await neighbourPrograms('argocd'), dirname(await helmBinary())];
    cluster = await Cluster.bare({ nodes: 1, kubelets: true, openVSwitch: false, preloaded: bundledImages });
    await removePlugins(cluster.bed);
    argo = await Neighbour.create(cluster, 'argocd', ...folders);
    await startArgoCD(cluster, argo);
    await cp(new URL('../../charts/subnetes', import.meta.url), join(argo.directory, 'repository/chart'), {
      recursive: true,
    });
  });
  after(() => cluster?.down());

  async function deploy(networkConfig: object) {
    const { hostname: host, port } = new URL(cluster.bed.kube.underlayUrl);
    const valuesObject = {
      apiServer: { host, port },
      ovn: ovnSettings(cluster.bed, 1),
      controller: { replicas: 1 },
      networkConfig,
    };
    const object = application(argo);
    object.metadata.name = 'subnetes';
    // Self-healing would repeat the sync while Argo CD's cache is still catching up with the new CRDs.
    object.spec.syncPolicy.automated.selfHeal = false;
    object.spec.destination.namespace = 'subnetes-system';
    Object.assign(object.spec.source, { path: 'chart', helm: { valuesObject } });
    const revision = await commit(argo);
    await cluster.apply(object);
    return synced(cluster, argo, 'subnetes', revision, 'Healthy');
  }

  it('is in sync after one sync, and pods reach each other', async () => {
    await deploy({ quarantineSeconds: 7 });
    await cluster.wait('node/n1', 'condition=Ready', 120);
    const client = await cluster.runPod('client', { node: 'n1' });
    for (const address of (await cluster.runPod('server', { node: 'n1' })).addresses)
      await assertReaches(client.from, address);
    // Argo CD renders the chart again, and now passes our kinds to Helm.
    await deploy({ quarantineSeconds: 7 });
    const events = await cluster.kubectl('get', 'events', '-n', 'argocd');
    assert.equal(events.match(/Initiated automated sync/g)?.length, 1, events);
  });

  it('changes the same NetworkConfig when the values change', async () => {
    const before = await get(cluster, 'networkconfigs/default');
    await deploy({ quarantineSeconds: 8 });
    const { metadata, spec } = await get(cluster, 'networkconfigs/default');
    assert.deepEqual([metadata.uid, spec.quarantineSeconds], [before.metadata.uid, 8]);
  });
});
