// When the controller reports a missing reference as Stalled, in simulated time.
import assert from 'node:assert/strict';
import { sources } from '../../../src/model/sources.ts';
import { Cluster } from '../../support/simulation/cluster.ts';

describe('a Subnet without its Vpc', function () {
  this.timeout(60_000);

  for (const [title, killed] of [
    ['with one controller throughout', []],
    ['although the first controller is replaced', [0]],
    ['although the second controller is replaced', [1]],
    ['although both controllers are replaced', [0, 1]],
  ] as const)
    it(`is Reconciling at first and Stalled after the grace period, ${title}`, async () => {
      const cluster = new Cluster(1);
      const { time, api } = cluster;
      const lastCondition = () => api.all('Subnet').get('early')?.status.conditions.at(-1).type;
      await time.run(async () => {
        cluster.start();
        await time.sleep(5_000);
        api.call('POST', sources.Subnet.type, {
          metadata: { name: 'early' },
          spec: { vpc: 'late', cidrs: ['10.1.0.0/24'] },
        });
        await time.sleep(2_000);
        for (const index of killed) cluster.kill(cluster.programs[index]!);
        await time.sleep(25_000);
        assert.equal(lastCondition(), 'Reconciling');
        await time.sleep(5_000);
        assert.equal(lastCondition(), 'Stalled');
        api.call('POST', sources.Vpc.type, { metadata: { name: 'late' }, spec: {} });
        await time.sleep(5_000);
        assert.equal(lastCondition(), 'Ready');
      });
    });
});
