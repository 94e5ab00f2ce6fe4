import assert from 'node:assert/strict';
import { sources } from '../../../../src/model/sources.ts';
import { Cluster } from '../../../support/simulation/cluster.ts';

describe('the VLAN of an External Subnet', () => {
  it('is taken off the port in OVN with the field, and not left to ovn-northd', async () => {
    const cluster = new Cluster(1);
    const { api, time, northbound } = cluster;
    const tags = () =>
      [...northbound.rows('Logical_Switch_Port').values()]
        .filter(({ type }) => type === 'localnet')
        .map(({ tag, tag_request: wanted }) => [tag, wanted]);
    await time.run(async () => {
      cluster.start();
      api.call('POST', sources.ProviderNetwork.type, {
        metadata: { name: 'phys' },
        spec: { uplinks: [{ interface: 'eth1' }] },
      });
      const physical = { providerNetwork: 'phys', vlan: 200 };
      const spec = { type: 'External', physical, cidrs: ['203.0.113.0/24'], gateways: ['203.0.113.1'] };
      const made = api.call('POST', sources.Subnet.type, { metadata: { name: 'outside' }, spec });
      await time.sleep(5_000);
      assert.deepEqual(tags(), [[200, 200]]);
      const present = api.all('Subnet').get(made.metadata.name)!;
      api.call('PUT', sources.Subnet.type, {
        ...present,
        spec: { ...present.spec, physical: { providerNetwork: 'phys' } },
      });
      await time.sleep(5_000);
      assert.deepEqual(tags(), [[undefined, undefined]]);
    });
  });
});
