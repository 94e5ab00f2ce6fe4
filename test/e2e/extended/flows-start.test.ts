// When `subnetes flows` starts, one node reports before the other. That must not make an answered connection look lost.
import assert from 'node:assert/strict';
import type { Cluster } from '../../support/bed/cluster.ts';
import { FlowWatch } from '../../support/bed/flow-watch.ts';
import { borrowCluster, returnCluster } from '../../support/bed/shared-cluster.ts';
import { eventually, fetchTcp } from '../../support/packets/traffic.ts';

describe('the start of subnetes flows', function () {
  this.timeout(180_000);
  let cluster: Cluster;
  let starting: Promise<FlowWatch> | undefined;

  before(async () => {
    cluster = await borrowCluster();
  });

  after(async () => {
    cluster?.agents.get('n2')?.resume();
    await starting?.then((watch) => watch.stop());
    await returnCluster();
  });

  it('says "not seen at the receiver" only of connections that the receiver was watching for', async () => {
    const [early, late] = [7001, 7002];
    const [client, server] = await Promise.all([
      cluster.runPod('client', { node: 'n1' }),
      cluster.runPod('server', { node: 'n2' }),
    ]);
    for (const port of [early, late]) await cluster.serve(server, port);
    const receiver = cluster.agents.get('n2')!;
    receiver.pause();
    starting = FlowWatch.start(cluster.bed.kube.kubeconfig);
    await eventually("the sender's node has reported an answered connection", 15, async () => {
      const total = ['get', 'nodeflows/n1', '--ignore-not-found', '-o', 'jsonpath={.status.total}'];
      return (await fetchTcp(client.from, server.ipv4!, early)) && Number(await cluster.kubectl(...total)) > 0;
    });
    receiver.resume();
    const watch = await starting;

    // The controller gives up on connections in their order, so this one comes after the early ones.
    receiver.pause();
    const unconfirmed = () => [...new Set(watch.flows.filter((flow) => flow.unconfirmed).map(({ port }) => port))];
    await eventually('a later connection is not seen at the receiver', 30, async () => {
      await fetchTcp(client.from, server.ipv4!, late);
      return unconfirmed().includes(late);
    });
    assert.deepEqual(unconfirmed(), [late]);
  });
});
