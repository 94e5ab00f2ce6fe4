// Runs on a node's network for "subnetes check connectivity". Prints a line when it listens, and when the node has first sent an encrypted
// packet or a clear tunnel packet.
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { wireGuardPrefix } from '../../../src/kernel/marks.ts';
import { wireGuardPorts } from '../../../src/net/wireguard.ts';

const [, address = '', ...tunnelPorts] = process.argv;

/** Resolves when tcpdump listens. */
function report(word: string, filter: string): Promise<void> {
  const options = ['-i', 'any', '-p', '-n', '-q', '-l', '--immediate-mode', '-s', '128', '-Z', 'root'];
  const dump = spawn('tcpdump', [...options, `src host ${address} and udp and ${filter}`]);
  let isReported = false;
  createInterface({ input: dump.stdout }).on('line', (line) => {
    // A device of new keys may be younger than the filter.
    if (isReported || line === '' || line.includes(wireGuardPrefix)) return;
    isReported = true;
    console.log(`${word} ${line}`);
    dump.kill();
  });
  let said = '';
  dump.on('close', () => {
    if (isReported) return;
    console.log(`failed ${said.trim().replaceAll('\n', ' ')}`);
    process.exit(1);
  });
  process.on('exit', () => dump.kill());
  return new Promise((resolve) =>
    dump.stderr.on('data', (text: Buffer) => {
      said += text.toString();
      if (said.includes('listening on')) resolve();
    }),
  );
}

const inner = readdirSync('/sys/class/net').filter((name) => name.startsWith(wireGuardPrefix));
const outside = inner.map(
  (name) => ` and not ifindex ${readFileSync(`/sys/class/net/${name}/ifindex`, 'utf8').trim()}`,
);
const to = (ports: readonly (string | number)[]): string => `(${ports.map((port) => `dst port ${port}`).join(' or ')})`;
process.on('SIGTERM', () => process.exit(0));
// Handshakes and keepalives are shorter.
await Promise.all([
  report('encrypted', `${to(wireGuardPorts)} and greater 500`),
  report('clear', `${to(tunnelPorts)}${outside.join('')}`),
]);
console.log('listening');
