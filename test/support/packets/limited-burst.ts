// A burst of datagrams that shows a rate limit and a mirror, without measuring a time.
import { readFile } from 'node:fs/promises';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';
import { eventually, type Runner } from './traffic.ts';

export const BURST = 40;
const ports = { limited: 9000, free: 9001, end: 9002 };

/** A QoSPolicy that lets only a few datagrams of a burst pass, and a MirrorSession to the pod `sink`. Both select all virtual machines. */
export function limitAndMirror(namespace: string): readonly object[] {
  const common = { apiVersion: 'subnetes.io/v1alpha1', metadata: { name: 'machines', namespace } };
  const podSelector = { matchLabels: { 'kubevirt.io': 'virt-launcher' } };
  const limit = { ports: [{ protocol: 'UDP', port: ports.limited }], rate: '64k' };
  const rules = ['Ingress', 'Egress'].map((direction) => ({ name: direction.toLowerCase(), direction, ...limit }));
  return [
    { ...common, kind: 'QoSPolicy', spec: { podSelector, rules } },
    { ...common, kind: 'MirrorSession', spec: { podSelector, sink: { pod: { name: 'sink' } } } },
  ];
}

const sender = `
import socket, sys
for _ in range(int(sys.argv[3])):
    socket.socket(type=socket.SOCK_DGRAM).sendto(bytes(1000), (sys.argv[1], int(sys.argv[2])))
`;

/** Sends a burst to a limited port and one to a free port, and counts the datagrams that arrive in a network namespace. */
export async function countBursts(manifest: BedLedger, from: Runner, address: string, netns: string) {
  const capture = await Daemon.start({
    name: `bursts-${Date.now()}`,
    manifest,
    netns,
    command: ['tcpdump', '-lnq', '--immediate-mode', '-s', '96', '-i', 'eth0', `udp and dst ${address}`],
    ready: { kind: 'line', pattern: /listening on/ },
  });
  const send = (port: number, count: number) =>
    from('/usr/bin/python3', ['-Sc', sender, address, `${port}`, `${count}`]);
  const seen = async (port: number) => (await readFile(capture.logFile, 'utf8')).split(`.${port}: UDP`).length - 1;
  async function passed(port: number): Promise<number> {
    const before = await seen(ports.end);
    await send(port, BURST);
    await send(ports.end, 1);
    await eventually('the datagram after the burst arrives', 20, async () => (await seen(ports.end)) > before);
    return seen(port);
  }
  try {
    return { free: await passed(ports.free), limited: await passed(ports.limited) };
  } finally {
    await capture.kill();
  }
}
