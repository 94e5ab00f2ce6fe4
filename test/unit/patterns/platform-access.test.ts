import assert from 'node:assert/strict';
import { ClaimedNetwork, Network, Peer, Port } from '../../../src/patterns/index.ts';
import { simulate } from '../../../src/testing/index.ts';
import { newChart, synthesize, workload } from '../../support/patterns/apps.ts';

describe('platform access in cdk8s', () => {
  it('opens the allowed ports to the selected clients, in one direction', () => {
    const chart = newChart();
    const shop = new Network(chart, 'shop', { cidr: '10.20.0.0/16' });
    const web = shop.addTier('web', { pods: { app: 'web' } });
    const rest = shop.addTier('rest', { pods: 'others' });
    const [proxy, other] = [
      workload(chart, 'ingress/proxy', { app: 'proxy' }),
      workload(chart, 'ingress/other', { app: 'other' }),
    ];
    shop.allowPlatform({ namespaces: ['ingress'], pods: { app: 'proxy' } });
    web.connections.allowFrom(Peer.namespace('ingress'), Port.tcp(80));
    assert.deepEqual(synthesize(chart).warnings, []);
    const network = simulate(chart);
    network.assertReaches(proxy, web, 80);
    network.assertBlocked(proxy, web, 81);
    network.assertBlocked(proxy, rest, 80);
    network.assertBlocked(web, proxy, 80);
    assert.throws(() => network.assertReaches(other, web, 80), /platformAccess of Vpc shop does not select/);
  });

  it('does not guess what an unknown VpcClass admits', () => {
    const chart = newChart();
    const web = new ClaimedNetwork(chart, 'shop').addTier('web', { pods: 'others' });
    const proxy = workload(chart, 'ingress/proxy', { app: 'proxy' });
    web.connections.allowFrom(Peer.namespace('ingress'), Port.tcp(80));
    const network = simulate(chart);
    network.assertBlocked(proxy, web, 81);
    assert.throws(() => network.assertBlocked(proxy, web, 80), /cannot decide .* platformAccess/);
  });
});
