// The paths that every cluster needs, and an encrypted packet, on the kernel's datapath. The folder extended has all other paths.

import assert from 'node:assert/strict';
import { Cluster, type RunningPod } from '../support/bed/cluster.ts';
import { underlayHostAddress } from '../support/bed/external.ts';
import { endpointSlices, service } from '../support/expect/objects.ts';
import { networkPolicy } from '../support/expect/policies.ts';
import { assertSilent, eventually, ping } from '../support/packets/traffic.ts';
import { EncryptedCluster } from './encrypted-cluster.ts';
import { assertCarries as assertCarriesTo, serveLoads } from './loads.ts';

const port = 7000;
const nodePort = 30002;
const ports = (['TCP', 'UDP', 'SCTP'] as const).map((protocol) => ({ name: protocol.toLowerCase(), protocol, port }));

const assertCarries = (netns: string, addresses: readonly string[], to = port) => assertCarriesTo(netns, addresses, to);

describe("the kernel's datapath", function () {
  this.timeout(240_000);
  let cluster: Cluster;
  let client: RunningPod;
  let near: RunningPod;
  let far: RunningPod;
  let clusterIPs: readonly string[];

  before(async () => {
    cluster = await Cluster.up({ external: true });
    [client, near, far] = await Promise.all([
      cluster.runPod('client', { node: 'n1' }),
      cluster.runPod('near', { node: 'n1', labels: { app: 'near' } }),
      cluster.runPod('far', { node: 'n2' }),
    ]);
    await cluster.apply(
      service(
        'far',
        'default',
        ports.map((each) => ({ ...each, nodePort })),
        { type: 'NodePort' },
      ),
      ...endpointSlices('far', 'default', ports, [far]),
    );
    clusterIPs = JSON.parse(await cluster.kubectl('get', 'service/far', '-o', 'jsonpath={.spec.clusterIPs}'));
    const { manifest, external } = cluster.bed;
    for (const { netns } of [near, far, external.underlayHost]) await serveLoads(manifest, netns, port);
  });

  after(() => cluster?.down());

  it('is chosen by the agents', async () => {
    assert.equal(await cluster.kubectl('get', 'vnode', '-o', 'jsonpath={.items[*].status.datapath}'), 'System System');
  });

  it('carries TCP, UDP and SCTP to a pod on the same node', () => assertCarries(client.netns, near.addresses));

  it('carries them to a pod on another node', () => assertCarries(client.netns, far.addresses));

  it('carries them from a pod to a Service', () => assertCarries(client.netns, clusterIPs));

  it('carries them from a node to a Service', () => assertCarries(cluster.bed.node('n1').netns, clusterIPs));

  it('carries them from a pod to a host outside', () =>
    assertCarries(client.netns, [underlayHostAddress.ipv4, underlayHostAddress.ipv6]));

  it('carries them from outside to a NodePort whose pod is on another node', () =>
    assertCarries(cluster.bed.external.underlayHost.netns, Object.values(cluster.bed.node('n1').address), nodePort));

  it('carries only what a NetworkPolicy allows', async () => {
    const ingress = [{ ports: ports.map(({ protocol }) => ({ protocol, port })) }];
    await cluster.apply(networkPolicy('default', 'near', { podSelector: { matchLabels: { app: 'near' } }, ingress }));
    await eventually(
      'the policy is in effect',
      30,
      async () => (await ping(client.from, near.ipv4!, { wait: 3 })) === 0,
    );
    await cluster.bed.flowsInForce();
    await assertSilent(client.from, near.ipv4!, far.ipv4);
    await assertSilent(client.from, near.ipv6!, far.ipv6);
    await assertCarries(client.netns, near.addresses);
  });

  it('shows no payload between the nodes once encryption is enforced', async () => {
    const net = await EncryptedCluster.withPods(cluster, [client, far]);
    try {
      await net.assertReadable();
      await net.set('Enabled');
      await net.enforced();
      await net.wire.take();
      await assertCarries(client.netns, far.addresses);
      await net.wire.assertOnlyEncrypted();
    } finally {
      net.wire.stop();
    }
  });
});
