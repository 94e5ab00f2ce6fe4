/** What the client needs of HTTP. `transport.ts` is the implementation over sockets; a {@link KubeConnection} may bring another. */

/** One attempt of one request. */
export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Path and query. */
  readonly path: string;
  readonly body?: string | undefined;
  readonly contentType?: string | undefined;
  /** The media types of the answer; absent: JSON. */
  readonly accept?: string | undefined;
  /** Asked at the last moment, when the connection stands and nothing is sent yet; false refuses the request. */
  readonly gate?: (() => boolean) | undefined;
  /** Ask for a fresh token: the last one was refused. */
  readonly renewToken?: boolean;
  /** Milliseconds until the whole exchange must be over (for a stream: until its header has come). */
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** A complete answer, decompressed. */
export interface HttpResponse {
  readonly status: number;
  readonly body: Buffer;
  /** `Retry-After` in seconds, when sent. */
  readonly retryAfterSeconds: number | undefined;
}

/** A body that is still coming. Iterating it throws when the connection breaks or the signal is aborted. */
export interface HttpStream {
  readonly status: number;
  readonly retryAfterSeconds: number | undefined;
  readonly chunks: AsyncIterable<Buffer>;
}

/** Size of the connection pool. */
export interface TransportOptions {
  /** Most calls in flight at once; more wait for a free connection. Watches are not counted. Default 32. */
  readonly maxConnections?: number;
}

/** Carries requests to one API server. */
export interface HttpTransport {
  /** Connections made so far. */
  readonly connectionsOpened: number;
  /** Sends a request and reads the whole answer. @throws KubeError without status when no complete answer came */
  send(request: HttpRequest): Promise<HttpResponse>;
  /** Sends a GET and hands out the body as it comes. Leaving the iteration closes the connection. */
  open(request: HttpRequest): Promise<HttpStream>;
  /** Closes all connections; calls in flight fail. */
  close(): void;
}
