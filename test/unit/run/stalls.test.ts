// When the runner excuses a lost Lease.
import assert from 'node:assert/strict';
import { Stalls } from '../../support/run/stalls.ts';

function ticked(ticks: readonly number[]) {
  const stalls = new Stalls();
  for (const time of ticks) stalls.tick(time);
  return stalls;
}

describe('a stall of the machine', () => {
  it('explains what happens during it and shortly after, and nothing before it or much later', () => {
    const stalls = ticked([10_000, 10_500, 20_000, 20_500]);
    const times = [10_200, 19_999, 25_000, 60_000];
    assert.deepEqual(
      times.filter((time) => stalls.explain(time)),
      [19_999, 25_000],
    );
  });

  it('is not a machine whose timers are merely late', () => {
    assert.equal(ticked([10_000, 11_000, 12_200, 13_400]).explain(13_400), false);
  });
});
