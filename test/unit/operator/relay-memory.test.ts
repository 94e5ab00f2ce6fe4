import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { RelayMemory } from '../../../operator/process/relay-memory.ts';
import { type Relay, relayKey } from '../../../src/model/relays.ts';

const relay = (port: number): Relay => ({
  service: 'red/web',
  family: 'ipv4',
  protocol: 'TCP',
  address: '10.1.0.2',
  port,
  relayPort: 10_000 + port,
});

describe('the memory of relay ports', () => {
  beforeEach(() => mock.timers.enable({ apis: ['setTimeout'] }));
  afterEach(() => mock.timers.reset());

  it('keeps a relay for 30 s after its last use', () => {
    let known: readonly number[] | undefined;
    const memory = new RelayMemory((_key, facts) => {
      known = facts?.relays.map(({ port }) => port);
    });
    const use = (port: number) => memory.wantAll(new Map([['red', new Map([[relayKey(relay(port)), relay(port)]])]]));
    use(1);
    use(2);
    mock.timers.tick(20_000);
    use(1);
    mock.timers.tick(20_000);
    assert.deepEqual(known, [1, 2]);
    mock.timers.tick(10_000);
    assert.deepEqual(known, [1]);
    memory.wantAll(new Map());
    mock.timers.tick(30_000);
    assert.equal(known, undefined);
  });
});
