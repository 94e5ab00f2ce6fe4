/** What the client needs of HTTP. `transport.ts` is the implementation over sockets; a {@link KubeConnection} may bring another. */
import type { Agent } from 'node:http';

/** Headers by their names in lower case. A list is sent as several headers. */
export type RequestHeaders = Readonly<Record<string, string | string[]>>;

/** Everything needed to talk to one API server. Certificates and keys are PEM text. */
export interface KubeConnection {
  /** `https://host:port[/prefix]`; `http://` on loopback only. */
  readonly server: string;
  /** Authority that signed the server's certificate; absent: the system's authorities. */
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  /** Bearer token for the next request; asked for each, so it caches. `renew`: the last one was answered with 401. */
  readonly token?: ((renew?: boolean) => Promise<string | undefined>) | undefined;
  /** Name to expect in the server's certificate when it differs from the host of the URL. */
  readonly serverName?: string | undefined;
  /** Do not check the server's certificate: only if a kubeconfig explicitly says so. */
  readonly insecure?: boolean | undefined;
  /** Headers of every request, such as those that make it act as another user. */
  readonly headers?: RequestHeaders | undefined;
  readonly userAgent?: string | undefined;
  /** Creates a pool of connections that lead through the proxy of a kubeconfig. */
  readonly proxyAgent?: (() => Agent) | undefined;
  /** Carries the requests, instead of sockets of this process. */
  readonly transport?: ((options: TransportOptions) => HttpTransport) | undefined;
  /** Reads everything again: certificates and authorities are renewed while programs run. */
  readonly reload?: (() => Promise<KubeConnection>) | undefined;
}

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

/** The status and the headers of an answer. */
export interface HttpHead {
  readonly status: number;
  /** `Retry-After` in seconds, when sent. */
  readonly retryAfterSeconds: number | undefined;
  /** The `Warning` headers, joined by commas. */
  readonly warning?: string | undefined;
}

/** A complete answer, decompressed. */
export interface HttpResponse extends HttpHead {
  readonly body: Buffer;
}

/** A body that is still coming, decompressed. Iterating it throws when the connection breaks or the signal is aborted. */
export interface HttpStream extends HttpHead {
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
