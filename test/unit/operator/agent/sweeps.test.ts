// For how long the agent searches for outdated connections after a change.
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { type Found, Sweeps } from '../../../../operator/agent/connections/sweeps.ts';
import { silentLog } from '../../../../src/log.ts';

/** The simulated seconds of all searches after one change. */
async function searches(resultAt: (second: number) => Found, quietPauseMs?: number): Promise<readonly number[]> {
  const seconds: number[] = [];
  let now = 0;
  mock.timers.enable({ apis: ['setTimeout'] });
  const clock = mock.method(performance, 'now', () => now * 1000);
  try {
    new Sweeps(
      async () => {
        seconds.push(now);
        return resultAt(now);
      },
      silentLog,
      quietPauseMs,
    ).add('change');
    while (++now < 4000) {
      mock.timers.tick(1000);
      await new Promise(setImmediate);
    }
    return seconds;
  } finally {
    clock.mock.restore();
    mock.timers.reset();
  }
}

describe('searches for outdated connections', () => {
  it('go on until a late OVN has applied the change, and end then', async () => {
    const later = (await searches((second) => (second < 600 ? 'pending' : 'nothing'))).filter(
      (second) => second >= 600,
    );
    assert.ok(later[0]! < 610 && later.at(-1)! < 660, String(later));
  });

  it('take the longer pause only after they have found nothing', async () => {
    const seconds = await searches((second) => (second === 1 ? 'nothing' : 'suspected'), 5000);
    assert.deepEqual(seconds.slice(0, 3), [1, 6, 8]);
  });

  it('end after a minute if their findings are uncertain, and after an hour in any case', async () => {
    assert.equal((await searches(() => 'suspected')).at(-1), 61);
    assert.equal((await searches(() => 'pending')).at(-1), 3601);
  });
});
