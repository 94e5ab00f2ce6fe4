// ovn-controller restarts with every upgrade. These connections depend on its learned flows, and on the conntrack zones of a switch.
import assert from 'node:assert/strict';
import { chosenOvnBuild } from '../../../tools/ovn-packages.ts';
import { chosenOvnVersion } from '../../../tools/ovn-root.ts';
import type { Cluster } from '../../support/bed/cluster.ts';
import { borrowCluster, returnCluster } from '../../support/bed/shared-cluster.ts';
import { endpointSlices, service } from '../../support/expect/objects.ts';
import { connectIdle, serveIdle, wakeClients } from '../../support/packets/idle-connections.ts';
import { eventually } from '../../support/packets/traffic.ts';

const ports = [{ name: 'idle', protocol: 'TCP', port: 7000 }];

describe('a restart of ovn-controller', function () {
  this.timeout(240_000);
  let cluster: Cluster;

  before(async function () {
    if (chosenOvnVersion() !== '26.03' || chosenOvnBuild() === 'packages') this.skip();
    cluster = await borrowCluster();
  });
  after(() => cluster && returnCluster());

  it('keeps the idle connections of a pod to itself through a Service, in both families', async () => {
    const { bed } = cluster;
    const pod = await cluster.runPod('self', { node: 'n1' });
    await serveIdle(bed.manifest, pod.netns, 7000);
    await cluster.apply(service('self', 'default', ports), ...endpointSlices('self', 'default', ports, [pod]));
    const addresses: string[] = JSON.parse(
      await cluster.kubectl('get', 'service/self', '-o', 'jsonpath={.spec.clusterIPs}'),
    );
    assert.equal(addresses.length, 2);
    await eventually('the Service has its endpoint', 30, async () => {
      const backends = await bed.nbctl('--bare', '--columns=vips', 'list', 'Load_Balancer');
      return pod.addresses.every((address) => backends.includes(address));
    });
    await bed.flowsInForce();
    await connectIdle(bed.manifest, pod.netns, 7000, addresses);
    assert.equal(await wakeClients(pod.netns, 7000), 2);

    await bed.node('n1').restart('ovn-controller');
    await bed.flowsInForce();
    assert.equal(await wakeClients(pod.netns, 7000), 2);
  });
});
