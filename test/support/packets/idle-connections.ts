// TCP connections that carry nothing until the test lets the server speak first.
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';
import { fetchTcp, inNamespace } from './traffic.ts';

/** A connection from the loopback address makes the server greet all clients, and is told how many have answered. */
const server = `
import socket, sys
listener = socket.create_server(("", int(sys.argv[1])), family=socket.AF_INET6, dualstack_ipv6=True)
print("ready", file=sys.stderr, flush=True)
def answers(client):
    try:
        client.settimeout(20)
        client.send(b"x")
        return client.recv(1) == b"x"
    except OSError:
        return False
clients = []
while True:
    connection, peer = listener.accept()
    if peer[0] != "::ffff:127.0.0.1":
        clients.append(connection)
        continue
    connection.send(str(sum(map(answers, clients))).encode())
    connection.close()
`;

const client = `
import select, socket, sys
connections = [socket.create_connection((address, int(sys.argv[1]))) for address in sys.argv[2:]]
print("ready", file=sys.stderr, flush=True)
while True:
    for each in select.select(connections, [], [])[0]:
        each.send(each.recv(1) or sys.exit())
`;

const start = (manifest: BedLedger, netns: string, script: string, ...args: readonly string[]): Promise<Daemon> =>
  Daemon.start({
    name: `idle-${netns}-${args[0]}`,
    manifest,
    netns,
    command: ['/usr/bin/python3', '-c', script, ...args],
    ready: { kind: 'line', pattern: /ready/ },
  });

export const serveIdle = (manifest: BedLedger, netns: string, port: number): Promise<Daemon> =>
  start(manifest, netns, server, String(port));

/** Opens one connection to each address. */
export const connectIdle = (
  manifest: BedLedger,
  netns: string,
  port: number,
  addresses: readonly string[],
): Promise<Daemon> => start(manifest, netns, client, String(port), ...addresses);

/** Lets a server speak on all its connections. Resolves with the number of clients that answer. */
export const wakeClients = async (netns: string, port: number): Promise<number> =>
  Number(await fetchTcp(inNamespace(netns), '127.0.0.1', port, 100));
