// Stand-ins for the agents of many nodes. Each has the narrow watches of an agent on a connection of its own, and only counts what arrives.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type ClientHttp2Session, connect, type IncomingHttpStatusHeader } from 'node:http2';
import { createSecureContext, type SecureContext } from 'node:tls';
import { WatchChoice, type Watched } from '../operator/agent/watch-choice.ts';
import { resourcePath } from '../src/kube/index.ts';
import { isOptional, type SourceKind, sources } from '../src/model/sources.ts';
import type { ApiServer } from '../test/support/bed/api-server.ts';
import { eachOf } from './cluster.ts';

/** What has arrived of one kind, at all watchers together. */
interface Traffic {
  bytes: number;
  events: number;
}

/** The watchers of nodes n0, n1 and so on. */
export class Watchers {
  readonly #server: ApiServer;
  readonly #further: readonly SourceKind[];
  readonly #secureContext: SecureContext;
  readonly #sessions: ClientHttp2Session[] = [];
  readonly #traffic = new Map<SourceKind, Traffic>();
  readonly #arrivals = new EventEmitter();
  #ended = 0;
  #failure: unknown;

  /** @param further kinds that agents watch only while a feature is on */
  constructor(server: ApiServer, further: readonly SourceKind[] = []) {
    this.#further = further;
    this.#server = server;
    const { ca, cert, key } = server.admin;
    this.#secureContext = createSecureContext({
      ca: readFileSync(ca),
      cert: readFileSync(cert),
      key: readFileSync(key),
    });
  }

  get count(): number {
    return this.#sessions.length;
  }

  /** Watches that the API server has ended so far. It does so when it can't hand them events fast enough. They begin again. */
  get ended(): number {
    return this.#ended;
  }

  /** Adds watchers until there are so many. They hear of changes from now on. */
  async grow(count: number): Promise<void> {
    const nodes = Array.from({ length: count - this.count }, (_, index) => `n${this.count + index}`);
    await eachOf(nodes, 4, async (node) => {
      const session = connect(this.#server.url, { secureContext: this.#secureContext });
      session.on('error', () => undefined); // its watches end, which is counted
      this.#sessions.push(session);
      const choice = new WatchChoice(node);
      choice.need({ floating: false, namespaces: [], hiddenSlices: false });
      // Kinds of other projects are not installed.
      const watches = [
        ...choice.watches.filter(({ kind }) => !isOptional(kind)),
        ...this.#further.map((kind) => ({ kind })),
      ];
      await Promise.all(watches.map((watched) => this.#watch(session, watched)));
    });
  }

  /** Gives each watcher the watch that an External Subnet adds. */
  async watchFloating(): Promise<void> {
    const choice = new WatchChoice('');
    choice.need({ floating: true, namespaces: [], hiddenSlices: false });
    const watched = choice.watches.findLast(({ kind }) => kind === 'IP')!;
    await eachOf(this.#sessions, 16, (session) => this.#watch(session, watched));
  }

  /** Resolves when so many events of a kind have arrived since {@link take}. */
  async heard(kind: SourceKind, events: number): Promise<void> {
    const signal = AbortSignal.timeout(120_000);
    while ((this.#traffic.get(kind)?.events ?? 0) < events) await once(this.#arrivals, kind, { signal });
  }

  /** What has arrived since the last call. */
  take(): ReadonlyMap<SourceKind, Traffic> {
    assert.ifError(this.#failure);
    const traffic = new Map(this.#traffic);
    this.#traffic.clear();
    return traffic;
  }

  stop(): void {
    for (const session of this.#sessions) session.destroy();
  }

  async #watch(session: ClientHttp2Session, watched: Watched): Promise<void> {
    const { kind, fieldSelector = '', labelSelector = '' } = watched;
    const fromNow = { sendInitialEvents: 'false', resourceVersion: '0', resourceVersionMatch: 'NotOlderThan' };
    const query = new URLSearchParams({ watch: 'true', fieldSelector, labelSelector, ...fromNow });
    const stream = session.request({ ':path': `${resourcePath(sources[kind].type)}?${query}` });
    const [headers] = (await once(stream, 'response')) as [IncomingHttpStatusHeader];
    assert.equal(headers[':status'], 200, `the watch of ${kind}`);
    stream.on('error', () => undefined);
    stream.on('close', () => {
      if (session.destroyed) return;
      this.#ended++;
      this.#watch(session, watched).catch((error: unknown) => {
        this.#failure = error;
      });
    });
    stream.on('data', (chunk: Buffer) => {
      const traffic = this.#traffic.get(kind) ?? { bytes: 0, events: 0 };
      traffic.bytes += chunk.length;
      for (let at = chunk.indexOf('\n'); at >= 0; at = chunk.indexOf('\n', at + 1)) traffic.events++;
      this.#traffic.set(kind, traffic);
      this.#arrivals.emit(kind);
    });
  }
}
