// A test file for job.test.ts: its second test never gives the event loop back, so that mocha can't end it.
describe('sample', () => {
  it('passes', () => {});

  it('blocks', () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  });
});
