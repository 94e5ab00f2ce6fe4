// When the agent ends UDP flows to a removed endpoint. Only a flush after OVN has applied the change has a lasting effect.
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { RemovedEndpoints } from '../../../../operator/agent/services/removed-endpoints.ts';
import { silentLog } from '../../../../src/log.ts';

const servedBy = (address: string, policy = {}) =>
  new Map([
    [
      'default/statsd',
      [{ service: { address: '10.96.0.5', port: 8125 }, endpoint: { address, port: 8125 }, ...policy }],
    ],
  ]);

describe('UDP flows to a removed endpoint', () => {
  let removed: RemovedEndpoints;
  let now: number;
  /** The seconds at which flows to the first endpoint were ended. */
  let flushes: number[];

  const runUntil = async (second: number): Promise<void> => {
    while (now < second) {
      now += 1;
      mock.timers.tick(1000);
      await new Promise(setImmediate);
    }
  };

  beforeEach(() => {
    mock.timers.enable({ apis: ['setTimeout'] });
    [now, flushes] = [0, []];
    removed = new RemovedEndpoints(
      async (match) => match.join().includes('10.244.0.2') && flushes.push(now),
      silentLog,
    );
    removed.want(servedBy('10.244.0.2'));
    removed.want(servedBy('10.244.0.3'));
  });
  afterEach(() => mock.timers.reset());

  it('end at most as long after OVN has applied the change as OVN took, up to a minute', async () => {
    await runUntil(120);
    for (let took = 0; took <= 60; took += 1)
      assert.ok(
        flushes.some((second) => second > took && second <= 2 * took + 1),
        `OVN took ${took} s; flushes at ${flushes}`,
      );
  });

  it('include those that a new traffic policy Local may exclude', async () => {
    removed.want(servedBy('10.244.0.2'));
    removed.want(servedBy('10.244.0.2', { isLocal: true }));
    await runUntil(2);
    removed.want(servedBy('10.244.0.2'));
    await runUntil(120);
    assert.deepEqual(flushes, [1]);
  });

  it('are left alone when the endpoint returns', async () => {
    await runUntil(2);
    removed.want(servedBy('10.244.0.2'));
    await runUntil(120);
    assert.deepEqual(flushes, [1]);
  });
});
