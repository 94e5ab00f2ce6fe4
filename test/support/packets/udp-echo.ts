// Datagrams of a chosen size, and a server that answers with the size that arrived.
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';
import type { Probe } from './blocked.ts';
import type { Runner } from './traffic.ts';

const server = `
import socket, sys
s = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
s.bind(('::', int(sys.argv[1])))
print('ready')
while True:
    data, client = s.recvfrom(65535)
    s.sendto(str(len(data)).encode(), client)
`;

const client = `
import socket, sys
address, port, size, seconds = sys.argv[1:]
s = socket.socket(socket.AF_INET6 if ':' in address else socket.AF_INET, socket.SOCK_DGRAM)
s.settimeout(float(seconds))
try:
    s.sendto(bytes(int(size)), (address, int(port)))
    print(s.recv(99).decode())
except OSError: pass
`;

/** Starts the server for both families. */
export async function serveUdpSizes(manifest: BedLedger, netns: string, port: number): Promise<void> {
  const command = ['/usr/bin/python3', '-u', '-c', server, String(port)];
  await Daemon.start({
    name: `udp-sizes-${netns}-${port}`,
    manifest,
    netns,
    command,
    ready: { kind: 'line', pattern: /ready/ },
  });
}

/** A {@link Probe} that sends one datagram. */
export const udp =
  (from: Runner, address: string, port: number, size = 1): Probe =>
  async (seconds) =>
    (await from('/usr/bin/python3', ['-c', client, address, ...[port, size, seconds].map(String)])).stdout.trim() ||
    undefined;
