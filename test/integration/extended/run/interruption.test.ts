// The runner of "make test" when a build server ends it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';

describe('a test run that gets SIGTERM', function () {
  this.timeout(120_000);

  it('starts no further process, says how far it came, and fails without a stack', async () => {
    const files = ['unit/topology/incumbents', 'integration/api/typed-input'];
    const runner = spawn(process.execPath, ['--import', 'tsx', 'test/support/run/run-tests.ts', ...files], {
      env: { ...process.env, LANES: '1', SUBNETES_SUMMARY: '' },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let output = '';
    for (const stream of [runner.stdout, runner.stderr])
      stream.on('data', (chunk: Buffer) => {
        output += chunk.toString();
        if (!runner.killed && output.includes('expected time')) runner.kill('SIGTERM');
      });
    const [code] = await once(runner, 'close');
    assert.match(output, /\ninterrupted by SIGTERM: 0 of 2 processes had ended, with 0 passed, 0 failed\n$/);
    assert.doesNotMatch(output, /AbortError|^ +at /m);
    assert.equal(code, 143);
  });
});
