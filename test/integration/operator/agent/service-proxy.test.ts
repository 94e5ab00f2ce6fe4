// When the agent reads the kernel's connections. Without conntrack in the search path, each attempt leaves a warning.
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { ServiceProxy } from '../../../../operator/agent/services/service-proxy.ts';
import { silentLog } from '../../../../src/log.ts';
import type { NodeServices } from '../../../../src/node/services/node-services.ts';

describe('the check for stale UDP flows', () => {
  const path = process.env.PATH;
  afterEach(() => {
    mock.restoreAll();
    process.env.PATH = path;
  });

  it('follows a change of a UDP port at once, and changes of TCP ports later and together', async () => {
    process.env.PATH = '/nonexistent';
    let now = 0;
    mock.method(performance, 'now', () => now);
    const checks: number[] = [];
    let onCheck = (): void => {};
    const warn = (): void => {
      checks.push(now);
      onCheck();
    };
    const proxy = new ServiceProxy({
      healthy: () => true,
      eligible: () => true,
      reachesOwnPods: () => true,
      isExternal: () => false,
      log: { ...silentLog, warn },
    });
    const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
    const write = async (at: number, ports: { readonly UDP: number; readonly TCP: number }): Promise<void> => {
      now = at;
      const forwards = Object.entries(ports).map(([protocol, port]) => ({
        family: 'ipv4',
        protocol,
        port,
        inside: 'drop',
      }));
      proxy.want({ own: [], healthChecks: [], forwards } as unknown as NodeServices);
      proxy.tableWritten();
      await turn();
    };
    try {
      await write(0, { UDP: 1, TCP: 1 });
      await write(100_000, { UDP: 1, TCP: 2 });
      await write(101_000, { UDP: 1, TCP: 3 });
      const postponed = new Promise<void>((resolve) => {
        onCheck = resolve;
      });
      await write(114_990, { UDP: 1, TCP: 4 });
      await postponed;
      await write(115_000, { UDP: 2, TCP: 4 });
      assert.deepEqual(checks, [0, 100_000, 114_990, 115_000]);
    } finally {
      await proxy.stop();
    }
  });
});
