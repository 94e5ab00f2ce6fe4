// For job.test.ts: one test computes for longer than its time-out, and one waits for longer.
describe('sample', function () {
  this.timeout(1);

  it('computes', () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  });

  it('waits', () => new Promise(() => {}));
});
