// The law of traffic under every pair of faults, with the real controllers and agents.
import { faultPairs, titleOf } from '../../../support/health/faults.ts';
import { play } from '../../../support/simulation/fabric/play.ts';

describe('the law of traffic in a simulated fabric', function () {
  this.timeout(120_000);

  for (const pair of faultPairs) {
    it(`holds with encryption and ${titleOf(pair)}`, () => play(pair, true));
    if (pair.every(({ what }) => what !== 'keys missing'))
      it(`holds in the clear with ${titleOf(pair)}`, () => play(pair, false));
  }
});
