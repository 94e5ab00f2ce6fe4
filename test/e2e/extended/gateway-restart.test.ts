// A Gateway's node whose own addresses are on the bridge of the uplink, when ovs-vswitchd is killed and started again.
import assert from 'node:assert/strict';
import type { Cluster } from '../../support/bed/cluster.ts';
import { borrowCluster, returnCluster } from '../../support/bed/shared-cluster.ts';
import { namespaceNamed, subnet } from '../../support/expect/objects.ts';
import { assertReaches, eventually } from '../../support/packets/traffic.ts';

describe('a gateway node', function () {
  this.timeout(240_000);
  let cluster: Cluster;

  before(async () => {
    cluster = await borrowCluster();
  });

  after(async () => {
    await cluster?.bed.node('n1').exec('ip', ['-4', 'address', 'flush', 'dev', 'eth1']);
    await returnCluster();
  });

  it('comes back after a restart of ovs-vswitchd, with its own addresses on the bridge of the uplink', async () => {
    const node = cluster.bed.node('n1');
    const host = await cluster.bed.external.host({ name: 'ext', addresses: ['192.0.2.1/24', 'fd02::1/64'] });
    await node.exec('ip', ['address', 'add', '192.0.2.11/24', 'dev', 'eth1']);
    await cluster.namespaces('team');
    const apiVersion = 'subnetes.io/v1alpha1';
    await cluster.apply(
      { apiVersion, kind: 'ProviderNetwork', metadata: { name: 'ext' }, spec: { uplinks: [{ interface: 'eth1' }] } },
      {
        apiVersion,
        kind: 'Subnet',
        metadata: { name: 'outside' },
        spec: {
          type: 'External',
          physical: { providerNetwork: 'ext' },
          cidrs: ['192.0.2.0/24'],
          gateways: ['192.0.2.1'],
          excludes: ['192.0.2.2-192.0.2.99'],
        },
      },
      { apiVersion, kind: 'Vpc', metadata: { name: 'team' } },
      {
        apiVersion,
        kind: 'Gateway',
        metadata: { name: 'way' },
        spec: {
          vpc: 'team',
          external: { subnet: 'outside', addresses: ['192.0.2.100'] },
          placement: { preferredNodes: ['n1'], replicas: 2 },
        },
      },
      subnet('team', 'team', ['10.80.1.0/24'], {
        ...namespaceNamed('team'),
        egress: { mode: 'Centralized', gateways: ['way'] },
      }),
    );
    await cluster.wait('gateways.subnetes.io/way');
    await cluster.wait('subnets.subnetes.io/team');
    const pods = await Promise.all(
      ['n1', 'n2'].map((name) => cluster.runPod(`pod-${name}`, { node: name, namespace: 'team' })),
    );
    const everything = async (): Promise<void> => {
      for (const pod of pods) await assertReaches(pod.from, '192.0.2.1', `the outside from ${pod.node}`, 40);
      await assertReaches(host.from, '192.0.2.11', "the gateway node's own address", 40);
      await eventually('n1 is active', 40, async () =>
        /n1$/.test(await cluster.kubectl('get', 'gateways.subnetes.io/way', '-o', 'jsonpath={.status.activeNode}')),
      );
    };
    await everything();
    // The hard case: with this setting, ovs-vswitchd forwards nothing after it starts until flow-restore-wait is removed.
    const managed = '--if-exists get Open_vSwitch . external_ids:ovn-managed-flow-restore-wait'.split(' ');
    if (cluster.bed.ovn.version === '26.03') assert.equal(await node.vsctl(...managed), '"true"');
    for (let round = 0; round < 2; round += 1) {
      await node.restartSwitch();
      await everything();
    }
    await cluster.deletePod('pod-n1', 'team');
    await cluster.deletePod('pod-n2', 'team');
    await cluster.kubectl('delete', 'vprov/ext', 'vpc/team', 'gateways.subnetes.io/way', '--wait=false');
    await cluster.kubectl('delete', 'subnets.subnetes.io/outside', 'subnets.subnetes.io/team', '--timeout=40s');
    await cluster.kubectl('wait', '--for=delete', '--timeout=40s', 'vprov/ext');
    await eventually('the bridge is gone', 30, async () => !(await node.vsctl('list-br')).includes('br-ext'));
    await assertReaches(host.from, '192.0.2.11', 'the address is on the card again', 20);
  });
});
