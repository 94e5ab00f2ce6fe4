// JSON-RPC with a database server, or with a daemon's control socket.
import { createConnection } from 'node:net';
import { JsonRpcConnection } from '../../../src/ovsdb/json-rpc.ts';
import { patient } from '../../../tools/patience.ts';

/** A connection to a unix socket. */
export class Channel {
  readonly #connection: JsonRpcConnection;

  /** @param path may begin with `unix:` */
  constructor(path: string, onNotification: (params: readonly unknown[]) => void = () => {}) {
    this.#connection = new JsonRpcConnection(createConnection(path.replace(/^unix:/, '')), {
      onNotification: (_, params) => onNotification(params),
      probeIntervalMs: 0,
    });
  }

  call<T = string>(method: string, ...params: readonly unknown[]): Promise<T> {
    return this.#connection.request(method, params, (result) => result as T, AbortSignal.timeout(patient(60_000)));
  }

  close(): void {
    this.#connection.close(new Error('closed by the client'));
  }
}
