// Proxies on loopback, of the two sorts that a kubeconfig can name. They lead everything to one port and keep what they were asked for.
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

/** A running proxy. */
export interface Proxy {
  readonly port: number;
  /** `host:port` of each connection that was asked for. */
  readonly asked: readonly string[];
  close(): void;
}

/** A proxy for CONNECT, http:// in a kubeconfig. */
export function httpProxy(target: number): Promise<Proxy> {
  const asked: string[] = [];
  const server = createHttpServer().on('connect', (request, client: Socket) => {
    asked.push(request.url ?? '');
    join(client, target, 'HTTP/1.1 200 OK\r\n\r\n');
  });
  return listening(server, asked);
}

/** A proxy of RFC 1928 without login, socks5:// in a kubeconfig; it wants names, not addresses, as kubectl sends them. */
export function socksProxy(target: number): Promise<Proxy> {
  const asked: string[] = [];
  const server = createServer((client) => {
    client.once('data', () => {
      client.write(Buffer.from([5, 0]));
      client.once('data', (request) => {
        const [, , , type, length = 0] = request;
        if (type !== 3) throw new Error('a SOCKS request without a name');
        asked.push(`${request.toString('latin1', 5, 5 + length)}:${request.readUInt16BE(5 + length)}`);
        join(client, target, Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
      });
    });
  });
  return listening(server, asked);
}

function join(client: Socket, target: number, greeting: string | Buffer): void {
  const upstream = connect(target, '127.0.0.1', () => {
    client.write(greeting);
    client.pipe(upstream).pipe(client);
  });
  for (const each of [client, upstream]) each.on('error', () => {});
}

async function listening(server: Server, asked: readonly string[]): Promise<Proxy> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { port: (server.address() as AddressInfo).port, asked, close: () => server.close() };
}
