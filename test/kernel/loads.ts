// Runs loads.py, which sends and echoes large TCP writes, fragmented UDP and SCTP.
import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { run } from '../../tools/command.ts';
import type { BedLedger } from '../support/bed/bed-ledger.ts';
import { Daemon } from '../support/bed/processes.ts';
import { eventually } from '../support/packets/traffic.ts';

export const python = '/usr/bin/python3';
export const script = ['-S', fileURLToPath(new URL('loads.py', import.meta.url))];

/** Echoes all three protocols in a network namespace. With `sctpAddresses`, SCTP listens only on these. */
export function serveLoads(
  manifest: BedLedger,
  netns: string,
  port: number,
  sctpAddresses: readonly string[] = [],
): Promise<Daemon> {
  const command = [python, ...script, 'serve', String(port), ...sctpAddresses];
  return Daemon.start({ name: `loads-${netns}`, manifest, netns, command, ready: { kind: 'line', pattern: /ready/ } });
}

/** Sends loads such as `tcp:4000`, and returns one line for each that was not echoed. */
export async function failedLoads(
  netns: string,
  address: string,
  port: number,
  loads: readonly string[],
): Promise<readonly string[]> {
  const { stdout } = await run(python, [...script, 'ask', address, String(port), ...loads], {
    netns,
    timeout: 120_000,
  });
  return Object.entries(JSON.parse(stdout)).map(([load, problem]) => `${address} ${load} ${problem}`);
}

/** Sends a TCP write that is offloaded, a datagram that is fragmented, and SCTP, and wants them echoed from both addresses. */
export async function assertCarries(
  netns: string,
  addresses: readonly string[],
  to: number,
  failed = failedLoads,
): Promise<void> {
  assert.equal(addresses.length, 2);
  for (const address of addresses) {
    await eventually(
      `${address} is reached`,
      30,
      async () => (await failed(netns, address, to, ['tcp:1'])).length === 0,
    );
    assert.deepEqual(await failed(netns, address, to, ['tcp:200000', 'udp:5000', 'sctp:10']), []);
  }
}
