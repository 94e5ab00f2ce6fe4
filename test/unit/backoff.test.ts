import assert from 'node:assert/strict';
import { Backoff } from '../../src/backoff.ts';

describe('Backoff', () => {
  it('doubles up to its limit, and starts over when reset', () => {
    const backoff = new Backoff(100, 1000, 0);
    const pauses = (): number[] => Array.from({ length: 6 }, () => backoff.next());
    assert.deepEqual(pauses(), [50, 100, 200, 400, 500, 500]);
    backoff.reset();
    assert.deepEqual(pauses(), [50, 100, 200, 400, 500, 500]);
  });

  it('spreads its pauses within the jitter, also after very many failures', () => {
    const backoff = new Backoff(1000, 1000, 0.5);
    const pauses = Array.from({ length: 5000 }, () => backoff.next());
    assert.ok(pauses.every((ms) => ms >= 500 && ms <= 1000));
    assert.ok(new Set(pauses).size > 1);
  });
});
