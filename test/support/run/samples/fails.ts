// A test file for job.test.ts: a test and a hook fail, and one test is skipped.
describe('sample', () => {
  it('fails', () => {
    throw new Error('the effect', { cause: new Error('the cause') });
  });

  it.skip('is skipped', () => {});

  describe('with a broken hook', () => {
    before(() => {
      throw new Error('the hook');
    });

    it('never runs', () => {});
  });
});
