import assert from 'node:assert/strict';
import { withoutHarmless } from '../support/recomputation/harmless.ts';

describe('a flood flow that gets its conntrack zone only from a full computation', () => {
  const reported = (datapath: string, stalePort: string): number => {
    const flow = (zone: string, port: string) =>
      `table=46, priority=100,reg15=0x8000,metadata=${datapath} actions=${zone}set_field:${port}->reg15,resubmit(,47),set_field:0x8000->reg15`;
    const fresh = [flow('set_field:0x7f/0xffff->reg13,', '0x1')];
    const { missing, stale } = withoutHarmless({ missing: fresh, stale: [flow('', stalePort)] }, fresh);
    return missing.length + stale.length;
  };

  it("is harmless on a Gateway's link", () => assert.equal(reported('gateway-link/blue', '0x1'), 0));
  it('is a fault on another switch', () => assert.equal(reported('join/default', '0x1'), 2));
  it('is a fault if its ports differ too', () => assert.equal(reported('gateway-link/blue', '0x2'), 2));
});
