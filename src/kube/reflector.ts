/**
 * Keeps a copy of one collection of the API server and reports each change of it, in order, exactly once: the "watch" at
 * the head of the line. It survives restarts, compaction and silence of the server, and an etcd that was restored from a backup.
 *
 * A restore needs care because a watch does not show it: asked to start at a version that it has not reached (again), the server
 * accepts the watch and sends neither events nor bookmarks until its count gets there. Kubernetes documents that all API servers are
 * stopped for a restore, so each watch breaks. Before a watch is resumed, {@link Reflector} therefore
 * - lists again when there was no contact for longer than a restore takes at least: the count may be past the known version by then;
 * - otherwise reads the collection's present version with a list of one object, which is a quorum read and costs next to nothing,
 *   and lists again when it is lower than the known one.
 *
 * It is long because lists, watches and barriers all depend on the copy's version, and on whether the server may have lost that version.
 */

import { anySignal } from '../any-signal.ts';
import { Backoff } from '../backoff.ts';
import { type Log, silentLog } from '../log.ts';
import type { KubeClient, WatchEvent } from './client.ts';
import { elapsedMs, type Instant, now } from './elapsed.ts';
import { KubeError } from './errors.ts';
import { ObjectCopy } from './object-copy.ts';
import { listInPages } from './paged-list.ts';
import { pause } from './pause.ts';
import type { ReflectorOptions } from './reflector-options.ts';
import { compareVersions, type KubeObject, type ResourceType } from './resource.ts';
import { withSharedParts } from './shared-parts.ts';
import { VersionWaiters } from './version-waiters.ts';
import { EarlyEnd, SessionEnded, Silence, watchEnd } from './watch-end.ts';
import { HEALTHY_MS, WatchState } from './watch-state.ts';

export type { ReflectorOptions };

/** Milliseconds of silence after which a WatchList is replaced by list and watch. */
const INITIAL_SILENCE_MS = 20_000;

/** After so many WatchLists in a row have failed at a server that answers, the next list is a plain one. */
const WATCH_LIST_ATTEMPTS = 2;

/** Milliseconds without contact after which the server may have been restored from a backup. A restore takes longer. */
const RESTORE_MS = 2_000;
/** Milliseconds for reading the server's present version. */
const HEAD_DEADLINE_MS = 5_000;

/** How long a copy waits for events that another one has got. */
const CATCH_UP = { times: 25, pauseMs: 10 } as const;

/**
 * From this many objects on, a barrier gets a bookmark faster than a new list. The server sends one about two seconds before a watch times
 * out (`nextBookmarkTime` in its watch cache), and its timer for that ticks once a second.
 */
const BOOKMARK = { fromObjects: 2000, timeoutSeconds: 3 } as const;

const END_OF_INITIAL_EVENTS = 'k8s.io/initial-events-end';

/** The copy of one collection, kept up to date by WatchList, or by list + watch where the server has no WatchList. */
export class Reflector<T extends KubeObject> {
  readonly type: ResourceType;
  readonly #client: KubeClient;
  readonly #options: ReflectorOptions<T>;
  readonly #log: Log;
  readonly #copy: ObjectCopy<T>;
  readonly #waiters = new VersionWaiters();
  readonly #state: WatchState;
  #watchList: boolean;
  /** WatchLists that have failed since the last complete list. */
  #failedWatchLists = 0;
  /** Everything up to this version is in the copy. */
  #version: string | undefined;
  /** The version of the last change that a list, an event or an answer has shown. Bookmarks don't count. */
  #newest = '0';
  /** A new list is needed before the next watch: at the start, after 410, when a barrier asks. */
  #incomplete = true;
  #complete = false;
  /** A barrier waits for the bookmark of a short watch. */
  #wantsBookmark = false;
  /** When contact with the server was lost; undefined while a watch is open, and after a list. */
  #lostAt: Instant | undefined;
  /** The version that the copy had when it became doubtful whether the server still has it; the next list tells. */
  #doubted: string | undefined;
  /** The server does not know the kind. */
  #unknown = false;
  /** Ends the pause before the next session. */
  #hurry = new AbortController();
  #stopped: AbortController | undefined;
  #session: AbortController | undefined;
  #running: Promise<void> | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(client: KubeClient, type: ResourceType, options: ReflectorOptions<T>) {
    this.#client = client;
    this.type = type;
    this.#options = options;
    this.#state = new WatchState(type.plural);
    this.#watchList = options.listOnly !== true;
    this.#log = options.log ?? silentLog;
    this.#copy = new ObjectCopy<T>({
      onEvent: (event, key) => this.#guarded(() => options.onEvent(event, key)),
      trim: (object) => this.#trim(object),
      remember: (object) => options.remember?.(object) ?? object,
    });
  }

  /** Number of objects in the copy. */
  get size(): number {
    return this.#copy.size;
  }

  /** True once the copy has been complete; it stays true while the server is away. */
  get complete(): boolean {
    return this.#complete;
  }

  /** Version up to which the copy holds everything. */
  get version(): string | undefined {
    return this.#version;
  }

  /**
   * Whether the copy may show objects that the server does not have any more, because its etcd was restored from a backup. A program
   * that allocates addresses waits until this is false.
   */
  get doubtful(): boolean {
    return this.#doubted !== undefined || (this.#lostAt !== undefined && elapsedMs(this.#lostAt) >= RESTORE_MS);
  }

  /** Why the server can't be watched right now; undefined while it can. For readiness and conditions. */
  get lastError(): unknown {
    return this.#state.error;
  }

  /** One object by its key (`namespace/name`, or `name`). */
  get(key: string): T | undefined {
    return this.#copy.get(key);
  }

  /** All objects, in no particular order. */
  objects(): IterableIterator<T> {
    return this.#copy.values();
  }

  /** Puts the answer to a read or write of ours into the copy. It may be newer than the watch. */
  putAnswer(object: T): void {
    this.#noteChange(object.metadata.resourceVersion);
    this.#copy.putAnswer(object);
  }

  /** Removes an object that a call of ours deleted, in the version given. */
  removeAnswered(object: T): void {
    this.#copy.removeAnswered(object);
  }

  /** Begins to watch. A second call does nothing. */
  start(): void {
    if (this.#running !== undefined) return;
    this.#stopped = new AbortController();
    this.#client.watches.add(this.#state);
    this.#running = this.#run(this.#stopped.signal);
  }

  /** Stops watching; no event is reported after this has resolved. Pending calls of `synced` and `barrier` are rejected. */
  async stop(): Promise<void> {
    this.#stopped?.abort(new Error(`the reflector of ${this.type.plural} is stopped`));
    await this.#running;
  }

  /** Ends the back-off before the next attempt, because the server answers again. A pause that the server asked for is kept. */
  retryNow(): void {
    this.#hurry.abort();
  }

  /** Resolves when the copy is complete for the first time. @throws the signal's reason, or a handler's error */
  synced(signal?: AbortSignal): Promise<void> {
    return this.#wait(undefined, signal);
  }

  /**
   * Resolves when the copy holds everything that was committed before the call. A new leader waits for that
   * before it decides anything (law 8).
   *
   * A quorum list of one object tells the store's present version. The store counts all resources with one number, so on a
   * quiet collection no event will ever bring the copy there, and bookmarks come once a minute at best and never with an
   * etcd that can't be asked for its progress. Then the collection is listed again (from the quorum) and only differences
   * are reported. A large collection first tries a watch with a short timeout, which makes a bookmark due. That takes 2 to 2.7 s,
   * and brings none with etcd 3.4.
   */
  async barrier(signal?: AbortSignal): Promise<void> {
    const before = this.#version;
    const target = await this.#head({ signal }).catch((error: unknown) => {
      if (!this.#isUnknownKind(error)) throw error;
      return undefined;
    });
    if (target === undefined) {
      // The server does not know the kind, so there is nothing to wait for. An open watch notices that at the next list.
      if (!this.#unknown) this.#listAnew('the server does not know the kind any more');
      return this.#wait(undefined, signal);
    }
    if (this.#unknown) this.retryNow();
    if (before !== undefined && compareVersions(target, before) < 0) this.#doubt();
    if (!this.#reached(target)) {
      if (this.size >= BOOKMARK.fromObjects && this.holds('0')) this.#askForBookmark();
      else this.#listAnew('a barrier asks for a newer version than the watch has brought');
    }
    await this.#wait(target, signal);
  }

  /** Another copy that has reached this version knows all that this one knows. Undefined if there is no such version. */
  get newest(): string | undefined {
    return this.holds('0') ? this.#newest : undefined;
  }

  /** Whether the copy holds every change up to a version. */
  holds(version: string | undefined): boolean {
    return version !== undefined && this.#reached(version) && !this.doubtful;
  }

  /**
   * Resolves when the copy knows all that another one knew, whose {@link newest} is given. That needs no request if the watch has
   * brought the same events. Otherwise it ends as a {@link barrier}.
   */
  async catchUp(version: string | undefined, signal?: AbortSignal): Promise<void> {
    for (let times = version === undefined ? 0 : CATCH_UP.times; times > 0 && !this.holds(version); times--)
      await pause(CATCH_UP.pauseMs, signal);
    if (!this.holds(version)) await this.barrier(signal);
  }

  #noteChange(version = '0'): void {
    if (compareVersions(version, this.#newest) > 0) this.#newest = version;
  }

  /** The version that the server has reached: a list without `resourceVersion` is a quorum read. */
  async #head(options: { readonly signal?: AbortSignal | undefined; readonly deadlineMs?: number }): Promise<string> {
    const { namespace, fieldSelector, labelSelector } = this.#options;
    const selection = { namespace, fieldSelector, labelSelector, limit: 1 };
    return (await this.#client.list<T>(this.type, { ...selection, ...options })).resourceVersion;
  }

  /** Notes that the server may have lost what the copy shows: known versions do not count until a new list is complete. */
  #doubt(): void {
    this.#doubted ??= this.#version;
    this.#version = undefined;
    this.#waiters.acceptAny();
  }

  async #wait(version: string | undefined, signal: AbortSignal | undefined): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure.error;
    this.#stopped?.signal.throwIfAborted();
    if (!this.#reached(version)) await this.#waiters.wait(version, signal);
  }

  #reached(version: string | undefined): boolean {
    if (this.#unknown) return version === undefined;
    if (!this.#complete || this.#version === undefined) return false;
    return version === undefined || compareVersions(this.#version, version) >= 0;
  }

  #listAnew(why: string): void {
    if (this.#incomplete) return; // a list is due or under way; whether it is new enough is seen when it ends
    this.#log.debug('listing again', { resource: this.type.plural, why });
    this.#incomplete = true;
    this.#session?.abort(new SessionEnded(why));
  }

  #askForBookmark(): void {
    if (this.#incomplete || this.#wantsBookmark) return;
    this.#wantsBookmark = true;
    this.#session?.abort(new SessionEnded('a barrier asks for a bookmark'));
  }

  async #run(stopped: AbortSignal): Promise<void> {
    const backoff = new Backoff(200, 30_000);
    while (!stopped.aborted) {
      const began = performance.now();
      const session = new AbortController();
      this.#session = session;
      this.#hurry = new AbortController();
      const onStop = () => session.abort(stopped.reason);
      stopped.addEventListener('abort', onStop, { once: true });
      let atLeastMs = 0;
      let wanted = false;
      let lost = true;
      const watchList = this.#usesWatchList;
      try {
        await this.#follow(session).catch((error: unknown) => {
          if (!this.#isUnknownKind(error)) throw error;
          this.#endOfKind();
        });
      } catch (error) {
        wanted = error instanceof SessionEnded;
        if (!wanted && !stopped.aborted) atLeastMs = this.#judge(error);
        lost = !wanted && !(error instanceof KubeError && error.gone);
      } finally {
        this.#state.ended();
        stopped.removeEventListener('abort', onStop);
        session.abort(new SessionEnded('over'));
      }
      if (lost && !this.#unknown) this.#lostAt ??= now();
      if (wanted || (watchList && !this.#usesWatchList)) continue; // the next one is of another sort: no reason to wait
      // Only a watch that lived for a while is followed by the next one at once: a server that ends each watch as soon as
      // it has begun must not be asked without end.
      const healthy = performance.now() - began >= HEALTHY_MS;
      if (healthy) backoff.reset();
      const restMs = healthy && atLeastMs === 0 ? 0 : backoff.next() - atLeastMs;
      if (atLeastMs > 0) await pause(atLeastMs, stopped).catch(() => {});
      if (restMs > 0) await pause(restMs, anySignal(stopped, this.#hurry.signal)).catch(() => {});
    }
    this.#client.watches.delete(this.#state);
    this.#waiters.rejectAll(stopped.reason);
  }

  /** Whether the next list, if one is needed, is a WatchList. */
  get #usesWatchList(): boolean {
    return this.#watchList && this.#failedWatchLists < WATCH_LIST_ATTEMPTS;
  }

  /** One session: a list if one is needed, then the watch until it ends. */
  async #follow(session: AbortController): Promise<void> {
    const { signal } = session;
    const { namespace, fieldSelector, labelSelector } = this.#options;
    if (!this.#incomplete) await this.#checkHistory(signal);
    if (this.#incomplete && !this.#usesWatchList) await this.#list(signal);
    /** Whether the list is still under way. */
    let listing = this.#incomplete;
    if (listing) this.#beginList();
    const isShort = this.#wantsBookmark && !listing;
    const staleAfterMs = this.#options.staleAfterMs ?? 240_000;
    const silence = () => session.abort(new Silence(`${this.type.plural}: the watch is silent`, listing));
    let timer = setTimeout(silence, listing ? Math.min(INITIAL_SILENCE_MS, staleAfterMs) : staleAfterMs);
    const batches = this.#client.watch<T>(this.type, {
      namespace,
      fieldSelector,
      labelSelector,
      signal,
      lean: true,
      ...(listing ? { sendInitialEvents: true } : { resourceVersion: this.#version }),
      // Spread over five minutes, so that the watches of many processes do not all end at once.
      timeoutSeconds: isShort ? BOOKMARK.timeoutSeconds : 300 + Math.floor(Math.random() * 300),
      onOpen: () => {
        this.#state.opened();
        if (!listing) this.#lostAt = undefined;
      },
    });
    try {
      for await (const batch of batches) {
        timer.refresh();
        for (const event of batch) {
          signal.throwIfAborted();
          if (!listing) this.#takeLive(event);
          else if (this.#takeInitial(event)) {
            listing = false;
            clearTimeout(timer);
            timer = setTimeout(silence, staleAfterMs);
          }
        }
      }
      signal.throwIfAborted();
      if (isShort) throw new SessionEnded('the short watch is over');
      if (listing || !this.#state.isProven) throw new EarlyEnd(`watch ${this.type.plural}: the server ended it early`);
    } finally {
      clearTimeout(timer);
      if (isShort) {
        this.#wantsBookmark = false;
        if (this.#waiters.awaited !== undefined) this.#incomplete = true;
      }
    }
  }

  /** Asks for a new list if the server may have lost what the copy shows. */
  async #checkHistory(signal: AbortSignal): Promise<void> {
    const known = this.#version;
    if (!this.doubtful) {
      const head = await this.#head({ signal, deadlineMs: HEAD_DEADLINE_MS });
      if (known !== undefined && compareVersions(head, known) < 0) this.#doubt();
    }
    // Checked again, because the answer may have taken long.
    if (this.doubtful) this.#incomplete = true;
  }

  #beginList(): void {
    if (this.doubtful) this.#doubt();
    this.#copy.beginList(this.#doubted);
  }

  async #list(signal: AbortSignal): Promise<void> {
    const { namespace, fieldSelector, labelSelector, pageSize: limit = 500 } = this.#options;
    const selection = { namespace, fieldSelector, labelSelector, limit, signal };
    this.#beginList();
    const version = await listInPages<T>(this.#client, this.type, selection, {
      put: (object) => this.#copy.putListed(object),
      restart: () => {
        this.#log.info('a paged list expired, listing in one piece', { resource: this.type.plural });
        this.#beginList();
      },
    });
    this.#endOfList(version);
  }

  /** An event of the initial part of a WatchList. True when it was the last one. */
  #takeInitial(event: WatchEvent<T>): boolean {
    if (event.type === 'DELETED') {
      this.#copy.removeListed(event.object);
    } else if (event.type !== 'BOOKMARK') {
      this.#copy.putListed(event.object);
    } else if (event.object.metadata.annotations?.[END_OF_INITIAL_EVENTS] === 'true') {
      this.#endOfList(versionOf(event));
      return true;
    }
    return false;
  }

  #takeLive(event: WatchEvent<T>): void {
    const version = versionOf(event);
    if (this.#version !== undefined && compareVersions(version, this.#version) < 0) {
      this.#incomplete = true;
      this.#doubt();
      throw new Error(`${this.type.plural}: an event of version ${version} came after later ones`);
    }
    if (event.type === 'DELETED') this.#copy.remove(event.object);
    else if (event.type !== 'BOOKMARK') this.#copy.put(event.object);
    if (event.type !== 'BOOKMARK') this.#noteChange(version);
    this.#state.delivered();
    this.#advance(version);
  }

  /** Ends a list: objects that it did not show are gone. */
  #endOfList(version: string): void {
    const wasDoubtful = this.doubtful;
    if (this.#copy.endList(version))
      this.#log.warn('the API server went back in time: its etcd was restored from a backup', {
        resource: this.type.plural,
        from: this.#doubted,
        to: version,
      });
    this.#lostAt = undefined;
    this.#doubted = undefined;
    this.#incomplete = false;
    this.#wantsBookmark = false;
    this.#unknown = false;
    this.#complete = true;
    this.#failedWatchLists = 0;
    this.#guarded(() => this.#options.onResync?.(wasDoubtful));
    this.#noteChange(version);
    this.#advance(version);
    const { awaited } = this.#waiters;
    if (awaited === undefined) return;
    // This list was begun before that barrier: the next one will do.
    this.#incomplete = true;
    throw new Error(`${this.type.plural}: listed at ${version}, a barrier needs ${awaited}`);
  }

  #isUnknownKind(error: unknown): boolean {
    return this.#options.optional === true && error instanceof KubeError && error.notFound;
  }

  /** Empties the copy, because the server does not know the kind. */
  #endOfKind(): void {
    this.#state.clear();
    this.#incomplete = true;
    this.#lostAt = undefined;
    this.#doubted = undefined;
    if (this.#unknown) return;
    this.#log.info('the server does not know the kind; asking again from time to time', { resource: this.type.plural });
    this.#copy.clear();
    this.#unknown = true;
    this.#complete = true;
    this.#guarded(() => this.#options.onResync?.(false));
    this.#waiters.settle(() => true);
  }

  #trim(object: T): T {
    const { managedFields: _, ...metadata } = object.metadata as T['metadata'] & { readonly managedFields?: unknown };
    const lean = { ...object, metadata };
    const { project } = this.#options;
    // Last, because most of what a pod says is trimmed away.
    return withSharedParts(project === undefined ? lean : this.#guarded(() => project(lean)));
  }

  #advance(version: string): void {
    this.#version = version;
    this.#waiters.settle((awaited) => this.#reached(awaited));
  }

  /** Runs a handler of the owner. Its error ends this reflector and is reported where it cannot be overlooked. */
  #guarded<R>(handler: () => R): R {
    try {
      return handler();
    } catch (error) {
      this.#failure = { error };
      this.#stopped?.abort(error);
      const { onError } = this.#options;
      queueMicrotask(() => {
        if (onError === undefined) throw error;
        onError(error);
      });
      throw error;
    }
  }

  /** Learns from the error that ended a session. Returns the milliseconds that the server wants us to wait. */
  #judge(error: unknown): number {
    const listing = this.#incomplete && this.#usesWatchList;
    const { relist, noWatchList, isAway, message, isWarning } = watchEnd(error, listing);
    const isRoutine = noWatchList || error instanceof Silence || (error instanceof KubeError && error.gone);
    this.#state.ended(isRoutine ? undefined : error);
    if (listing && !isAway) this.#failedWatchLists++;
    if (relist) this.#incomplete = true;
    if (noWatchList) this.#watchList = false;
    const fields = { resource: this.type.plural, error: error instanceof Error ? error.message : String(error) };
    if (isWarning) this.#log.warn(message, fields);
    else this.#log.info(message, fields);
    return error instanceof KubeError ? (error.retryAfterSeconds ?? 0) * 1000 : 0;
  }
}

function versionOf(event: WatchEvent<KubeObject>): string {
  const version = event.object.metadata?.resourceVersion;
  if (version === undefined) throw new Error(`a ${event.type} event without resourceVersion`);
  return version;
}
