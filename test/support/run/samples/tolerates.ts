import { tolerate } from '../tolerance.ts';

describe('sample', () => {
  it('tries again', () => tolerate('repeated attempt', 'twice'));
  it('stops the API server', () => tolerate('lost Lease, caused by the test', 'once'));
});
