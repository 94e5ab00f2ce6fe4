// A large write over TCP, which stalls if a path drops large packets silently.
import assert from 'node:assert/strict';
import type { BedLedger } from '../bed/bed-ledger.ts';
import type { RunningPod } from '../bed/cluster.ts';
import { Daemon } from '../bed/processes.ts';
import { socatServer } from './traffic.ts';

const [PORT, BYTES] = [8099, 1_000_000];

/** Proves that a megabyte arrives at each address of a pod. @param manifest of the receiver's bed */
export async function assertUploads(from: RunningPod, to: RunningPod, manifest: BedLedger): Promise<void> {
  const server = await Daemon.start({
    name: `upload-${to.name}`,
    manifest,
    netns: to.netns,
    command: [...socatServer, `TCP6-LISTEN:${PORT},ipv6only=0,fork,reuseaddr`, 'EXEC:wc -c'],
    ready: { kind: 'line', pattern: /listening on/ },
  });
  for (const address of to.addresses) {
    const host = address.includes(':') ? `[${address}]` : address;
    const { stdout } = await from.from('sh', [
      '-c',
      `head -c ${BYTES} /dev/zero | socat -t 60 -T 60 - TCP:${host}:${PORT}`,
    ]);
    assert.equal(stdout.trim(), String(BYTES), `bytes that arrived at ${address}`);
  }
  await server.kill();
}
