// A test file for kept-logs.test.ts. The environment variable END says how its test ends.
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BedLedger } from '../../bed/bed-ledger.ts';

describe('sample', () => {
  let shared: BedLedger;

  before(() => {
    shared = BedLedger.create();
    writeFileSync(join(shared.directory, 'nb.db'), 'created');
  });

  after(async () => {
    appendFileSync(join(shared.directory, 'nb.db'), ', deleted');
    await shared.remove();
  });

  it('has a bed of its own too', async () => {
    const own = BedLedger.create();
    writeFileSync(join(own.directory, 'agent.log'), 'started');
    await own.remove();
    if (process.env.END === 'failure') throw new Error('the failure');
    if (process.env.END === 'kill') process.kill(process.pid, 'SIGKILL');
  });
});
