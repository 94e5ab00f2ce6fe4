// Traffic of known sizes, and a capture that counts it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { inNetns, run, searchPath } from '../../../tools/command.ts';
import type { BedLedger } from '../bed/bed-ledger.ts';
import type { RunningPod } from '../bed/cluster.ts';
import { Daemon } from '../bed/processes.ts';
import { eventually } from './traffic.ts';

const program = ['/usr/bin/python3', '-S', fileURLToPath(new URL('transfers.py', import.meta.url))];

export const serveTransfers = (manifest: BedLedger, netns: string, ...ports: readonly number[]): Promise<Daemon> =>
  Daemon.start({
    name: `transfers-${netns}`,
    manifest,
    netns,
    command: [...program, 'serve', ...ports.map(String)],
    ready: { kind: 'line', pattern: /ready/ },
  });

export type Target = readonly [address: string, port: number, bytes: number];

/** Keeps sending to all targets, one after the other. */
export function sendTransfers(netns: string, targets: readonly Target[]) {
  const [file, ...args] = inNetns(netns, [...program, 'send', ...targets.map(String)]);
  const child = spawn(file, args, { env: { PATH: searchPath }, stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  let rounds = 0;
  let failure = '';
  createInterface(child.stdout).on('line', (line) => {
    if (line === 'round') rounds++;
    else failure = line;
  });
  return {
    /** Waits for further rounds in which all targets have answered. */
    async rounds(count: number): Promise<void> {
      const wanted = rounds + count;
      await eventually(`${count} rounds from ${netns}`, 60, async () => rounds >= wanted).catch((error: unknown) =>
        assert.fail(`${error}; ${failure}`),
      );
    },
    async stop(): Promise<void> {
      child.stdin.end();
      await ended;
    },
  };
}

/** Starts tcpdump in a pod. `count` adds up the frames that match a filter, after `stop`. */
export async function captureIn(manifest: BedLedger, { netns }: RunningPod) {
  const file = join(manifest.directory, `${netns}.pcap`);
  const daemon = await Daemon.start({
    name: `capture-${netns}-${Date.now()}`,
    manifest,
    netns,
    command: [
      'tcpdump',
      '-Z',
      'root',
      '-p',
      '-n',
      '--immediate-mode',
      '-i',
      'eth0',
      '-s',
      '96',
      '-B',
      '16384',
      '-w',
      file,
    ],
    ready: { kind: 'line', pattern: /listening on/ },
  });
  return {
    async stop(): Promise<void> {
      await daemon.stop();
      assert.match(await readFile(daemon.logFile, 'utf8'), /^0 packets dropped by kernel/m);
    },
    async count(filter: string): Promise<{ bytes: number; packets: number }> {
      await run('tcpdump', ['-Z', 'root', '-r', file, '-w', `${file}.part`, filter]);
      const pcap = await readFile(`${file}.part`);
      const sum = { bytes: 0, packets: 0 };
      for (let at = 24; at < pcap.length; at += 16 + pcap.readUInt32LE(at + 8)) {
        sum.bytes += pcap.readUInt32LE(at + 12);
        sum.packets++;
      }
      return sum;
    },
  };
}
