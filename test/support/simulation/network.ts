// The network between the programs of a simulation and its servers: every message takes a random time, those of one connection stay in order,
// and links can break or fall silent.
import { EventEmitter, setMaxListeners } from 'node:events';
import { KubeError } from '../../../src/kube/errors.ts';
import type { HttpRequest, HttpResponse, HttpStream, HttpTransport } from '../../../src/kube/http.ts';
import type { Process, Time } from './time.ts';

/** The way between one program and one server. */
export class Link {
  /** `refused`: connections break and can't be opened. `silent`: nothing arrives until the link is up again. */
  state: 'up' | 'refused' | 'silent' = 'up';
  /** Milliseconds that a message takes at most. */
  latencyMs = 4;
  readonly #time: Time;
  #held: (() => void)[] = [];
  /** Breaks each open connection. */
  readonly connections = new Set<() => void>();

  constructor(time: Time) {
    this.#time = time;
  }

  /** Changes the state. */
  set(state: Link['state']): void {
    this.state = state;
    if (state === 'refused') this.reset();
    if (state === 'up') for (const deliver of this.#held.splice(0)) deliver();
  }

  /** Breaks all connections; new ones can be opened. */
  reset(): void {
    this.#held = [];
    for (const end of [...this.connections]) end();
    this.connections.clear();
  }

  /** One direction of one connection. */
  direction(receiver: Process): (deliver: () => void) => void {
    let last = 0;
    return (deliver) => {
      last = Math.max(last, this.#time.now + 0.2 + this.#time.random() * this.latencyMs);
      const arrive = (): void => {
        if (this.state === 'silent') this.#held.push(() => this.#time.after(0, deliver, receiver));
        else deliver();
      };
      this.#time.after(last - this.#time.now, arrive, receiver);
    };
  }
}

/** What a server answers. */
export interface Answer {
  readonly status: number;
  readonly body: unknown;
}

/** A watch as the server sees it. */
export interface WatchSink {
  send(event: unknown): void;
  end(): void;
}

/** The server's side of HTTP. */
export interface HttpServer {
  readonly process: Process;
  handle(request: HttpRequest, client: Process): Answer;
  /** Starts a watch, or refuses it. Returns how to end it. */
  watch(request: HttpRequest, sink: WatchSink): Answer | (() => void);
}

/** Carries one program's requests to the API server. */
export class SimulatedHttp implements HttpTransport {
  connectionsOpened = 0;
  readonly #time: Time;
  readonly #link: Link;
  readonly #server: HttpServer;
  readonly #client: Process;
  readonly #closed = new AbortController();

  constructor(time: Time, link: Link, server: HttpServer, client: Process) {
    setMaxListeners(0, this.#closed.signal);
    this.#time = time;
    this.#link = link;
    this.#server = server;
    this.#client = client;
  }

  send(request: HttpRequest): Promise<HttpResponse> {
    return this.#exchange(request, (answer) => {
      const body = Buffer.from(JSON.stringify(answer.body));
      return { status: answer.status, body, retryAfterSeconds: undefined };
    });
  }

  #exchange<T>(request: HttpRequest, read: (answer: Answer) => T): Promise<T> {
    const link = this.#link;
    const what = `${request.method} ${request.path}`;
    return new Promise((resolve, reject) => {
      let sent = false;
      const fail = (reason: string): void =>
        finish(() => reject(new KubeError(`${what}: ${reason}`, { reason, executed: sent ? 'unknown' : 'no' })));
      const broken = (): void =>
        void this.#time.after(0, () => fail(sent ? 'ConnectionLost' : 'Unreachable'), this.#client);
      const finish = (act: () => void): void => {
        clearTimeout(timer);
        link.connections.delete(broken);
        request.signal?.removeEventListener('abort', onAbort);
        this.#closed.signal.removeEventListener('abort', broken);
        act();
      };
      const onAbort = (): void => finish(() => reject(request.signal?.reason));
      const timer = setTimeout(() => fail('DeadlineExceeded'), request.deadlineMs);
      if (request.signal?.aborted) return onAbort();
      if (this.#closed.signal.aborted) return fail('Unreachable');
      request.signal?.addEventListener('abort', onAbort, { once: true });
      this.#closed.signal.addEventListener('abort', broken, { once: true });
      const toServer = link.direction(this.#server.process);
      const toClient = link.direction(this.#client);
      toClient(() => {
        if (link.state === 'refused') return fail('Unreachable');
        if (request.gate?.() === false) return fail('Fenced');
        sent = true;
        link.connections.add(broken);
        toServer(() => {
          if (link.state === 'refused') return;
          const answer = this.#server.handle(request, this.#client);
          toClient(() => {
            if (link.state === 'refused') return fail('ConnectionLost');
            finish(() => resolve(read(answer)));
          });
        });
      });
    });
  }

  async open(request: HttpRequest): Promise<HttpStream> {
    const link = this.#link;
    const toClient = link.direction(this.#client);
    const chunks: Buffer[] = [];
    let ended: { readonly error?: unknown } | undefined;
    let wake = (): void => {};
    let stop = (): void => {};
    const end = (how: { readonly error?: unknown }): void => {
      ended ??= how;
      link.connections.delete(broken);
      stop();
      wake();
    };
    const lost = (): KubeError =>
      new KubeError(`GET ${request.path}: connection lost`, { reason: 'ConnectionLost', executed: 'unknown' });
    const broken = (): void => void this.#time.after(0, () => end({ error: lost() }), this.#client);
    const sink: WatchSink = {
      send: (event) => {
        const line = Buffer.from(`${JSON.stringify(event)}\n`);
        toClient(() => {
          chunks.push(line);
          wake();
        });
      },
      end: () => toClient(() => end({})),
    };
    // The probe takes the way of a request; the server begins the watch in its own event.
    const server = { process: this.#server.process, handle: () => this.#begin(request, sink) };
    const via = new SimulatedHttp(this.#time, link, server as never, this.#client);
    const { status, body } = await via.#exchange(request, (answer) => answer);
    if (typeof body !== 'function') {
      const text = Buffer.from(JSON.stringify(body));
      return {
        status,
        retryAfterSeconds: undefined,
        chunks: (async function* () {
          yield text;
        })(),
      };
    }
    stop = body as () => void;
    link.connections.add(broken);
    this.#client.onKill.add(stop);
    this.#closed.signal.addEventListener('abort', broken, { once: true });
    const { signal } = request;
    const onAbort = (): void => end({ error: signal?.reason });
    signal?.addEventListener('abort', onAbort, { once: true });
    const client = this.#client;
    const read = async function* (): AsyncGenerator<Buffer> {
      try {
        for (;;) {
          const some = chunks.splice(0);
          if (some.length > 0) yield Buffer.concat(some);
          else if (ended) {
            if ('error' in ended) throw ended.error;
            return;
          } else
            await new Promise<void>((resolve) => {
              wake = resolve;
            });
        }
      } finally {
        signal?.removeEventListener('abort', onAbort);
        client.onKill.delete(stop);
        end({});
      }
    };
    return { status, retryAfterSeconds: undefined, chunks: read() };
  }

  #begin(request: HttpRequest, sink: WatchSink): Answer {
    const result = this.#server.watch(request, sink);
    return typeof result === 'function' ? { status: 200, body: result } : result;
  }

  close(): void {
    this.#closed.abort();
  }
}

/** One end of a stream of an OVSDB connection. */
export class SimulatedStream extends EventEmitter {
  peer: SimulatedStream | undefined;
  /** The program that has opened the connection. */
  readonly client: Process;
  readonly #carry: (deliver: () => void) => void;
  readonly #time: Time;
  readonly #owner: Process;
  #destroyed = false;

  constructor(time: Time, owner: Process, client: Process, carry: (deliver: () => void) => void) {
    super();
    this.client = client;
    this.#time = time;
    this.#owner = owner;
    this.#carry = carry;
  }

  write(text: string): void {
    if (this.#destroyed) return;
    this.#carry(() => {
      if (this.peer && !this.peer.#destroyed) this.peer.emit('data', Buffer.from(text));
    });
  }

  destroy(): void {
    if (this.#destroyed) return;
    this.#destroyed = true;
    this.#time.after(0, () => this.emit('close'), this.#owner);
    this.#carry(() => this.peer?.destroy());
  }
}

/** An OVSDB server that takes connections. */
export interface StreamServer {
  readonly process: Process;
  accept(stream: SimulatedStream): void;
}

/** Opens a connection from a program to a database, as the product's `openStream` does. */
export async function openSimulated(
  time: Time,
  link: Link,
  server: StreamServer,
  client: Process,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<SimulatedStream> {
  return new Promise((resolve, reject) => {
    const finish = (act: () => void): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
      act();
    };
    const onAbort = (): void => finish(() => reject(signal.reason));
    const timer = setTimeout(() => finish(() => reject(new Error(`no connection within ${timeoutMs} ms`))), timeoutMs);
    if (signal.aborted) return onAbort();
    signal.addEventListener('abort', onAbort, { once: true });
    const toClient = link.direction(client);
    const toServer = link.direction(server.process);
    toClient(() => {
      if (link.state === 'refused') return finish(() => reject(new Error('connect ECONNREFUSED')));
      const near = new SimulatedStream(time, client, client, toServer);
      const far = new SimulatedStream(time, server.process, client, toClient);
      near.peer = far;
      far.peer = near;
      const breakBoth = (): void => {
        near.destroy();
        far.destroy();
      };
      link.connections.add(breakBoth);
      client.onKill.add(() => far.destroy());
      near.once('close', () => link.connections.delete(breakBoth));
      time.after(0, () => server.accept(far), server.process);
      finish(() => resolve(near));
    });
  });
}
