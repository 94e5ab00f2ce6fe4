import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { kernelDatapath } from '../support/bed/datapath.ts';
import { artifacts } from './support/artifacts.ts';
import { controlPlane, worker } from './support/cluster.ts';
import { runAloud, until } from './support/progress.ts';
import { chapter, step } from './support/story.ts';
import { assertImages, assertOvnVersion, assertReady, inSystem, timeout } from './support/subnetes.ts';
import { assertNetworkOn, recreateDnsPods, startTraffic, stopTraffic } from './support/traffic.ts';

chapter('Helm', () => {
  step('installs the chart without values for images, and chooses OVN 26.03', async (cluster) => {
    const { host } = cluster;
    await artifacts.provideImages(cluster, '26.03');
    await recreateDnsPods(cluster);
    const values = {
      apiServer: { host: await cluster.addressOf(controlPlane), port: 6443 },
      ovn: {
        databaseSelector: 'node-role.kubernetes.io/control-plane',
        ...(kernelDatapath ? {} : { datapath: 'Userspace' }),
      },
      networkConfig: {
        podCidrs: ['10.244.0.0/16'],
        serviceCidrs: await cluster.get('.spec.cidrs[*]', 'servicecidr/kubernetes'),
        joinCidrs: ['198.19.128.0/18', 'fd00:100:64::/112'],
        clusterServices: [{ namespace: 'kube-system', name: 'kube-dns' }],
      },
    };
    const file = join(host.directory, 'values.json');
    await writeFile(file, JSON.stringify(values));
    const flags = [inSystem, '--create-namespace', `--values=${file}`, '--wait', timeout];

    await runAloud(host.enter, ['helm', 'install', 'subnetes', ...artifacts.chart, ...flags]);

    await assertReady(cluster);
    await assertImages(cluster, '26.03');
    await assertOvnVersion(cluster, '26.03');
    await startTraffic(cluster);
    await assertNetworkOn(cluster, worker);
  });

  step('removes the programs, and leaves the NetworkConfig and the Vpcs', async (cluster) => {
    await stopTraffic(cluster);
    await runAloud(cluster.host.enter, ['helm', 'uninstall', 'subnetes', inSystem, '--wait', timeout]);
    await until('no program runs', 120, async () =>
      assert.deepEqual(await cluster.get('.items[*].metadata.name', 'pods', inSystem), []),
    );
    assert.deepEqual(await cluster.get('.items[*].kind', 'networkconfigs,vpcs'), ['NetworkConfig', 'Vpc']);
  });
});
