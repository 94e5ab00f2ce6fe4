import assert from 'node:assert/strict';
import { worker } from './support/cluster.ts';
import { until } from './support/progress.ts';
import { chapter, ensureInstalled, step } from './support/story.ts';
import { assertNetworkOn, undisturbed } from './support/traffic.ts';

chapter('kube-proxy', () => {
  step('is deleted under traffic, and Subnetes removes its rules and answers on its health port', async (cluster) => {
    await ensureInstalled(cluster);
    const nodes = await cluster.nodes();
    const rulesOn = (node: string): Promise<string> => cluster.on(node, 'iptables-nft-save');
    for (const node of nodes) assert.match(await rulesOn(node), /KUBE-SVC.*default\/server/);

    await undisturbed(cluster, async () => {
      await cluster.kubectl('delete', '--namespace=kube-system', 'daemonset/kube-proxy', 'configmap/kube-proxy');
      await until('its rules are gone, which the agents delay by two minutes', 240, async () => {
        for (const node of nodes) assert.doesNotMatch(await rulesOn(node), /KUBE-(SVC|SEP|SERVICES|NODEPORTS)/);
      });
    });
    await cluster.host.run(['curl', '--fail', `http://${await cluster.addressOf(worker)}:10256/healthz`]);
    await assertNetworkOn(cluster, worker);
  });
});
