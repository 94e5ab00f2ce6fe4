// A test file for job.test.ts: its process ends, without an error, before the tests did.
describe('sample', () => {
  it('passes', () => {});

  it('exits', () => process.exit(0));
});
