/**
 * Leader election by a Lease (coordination.k8s.io/v1). The number of leadership changes that the Lease counts
 * (`spec.leaseTransitions`) is the epoch with which the leader fences its database transactions, and {@link LeaderElection.holds} is the fence of its Kubernetes writes (law 8).
 */

import { randomBytes } from 'node:crypto';
import { hostname } from 'node:os';
import { anySignal } from '../any-signal.ts';
import { Backoff } from '../backoff.ts';
import { type Log, silentLog } from '../log.ts';
import type { KubeClient } from './client.ts';
import { elapsedMs, type Instant, now } from './elapsed.ts';
import { KubeError } from './errors.ts';
import { microTime } from './micro-time.ts';
import { pause } from './pause.ts';
import { Reflector } from './reflector.ts';
import { compareVersions, type KubeObject, type ObjectMeta, type ResourceType } from './resource.ts';

/** The resource in which leaders are recorded. */
export const leases: ResourceType = {
  group: 'coordination.k8s.io',
  version: 'v1',
  plural: 'leases',
  kind: 'Lease',
  namespaced: true,
};

/** The parts of a Lease that leader election uses. Times are MicroTime (RFC 3339 with six decimals). */
export interface Lease extends KubeObject {
  readonly spec?: {
    /** Empty or absent: released. */
    readonly holderIdentity?: string;
    readonly leaseDurationSeconds?: number;
    readonly acquireTime?: string;
    readonly renewTime?: string;
    readonly leaseTransitions?: number;
  };
}

/** Settings of a {@link LeaderElection}. Seconds may be fractions except `leaseDurationSeconds`, which the API keeps as an integer. */
export interface LeaderElectionOptions {
  /** Its fence does not apply to the Lease. */
  readonly client: KubeClient;
  readonly namespace: string;
  /** Name of the Lease. */
  readonly name: string;
  /** Unique for each start of a process; by default host name and 64 random bits. */
  readonly identity?: string;
  /** After so long without a renewal others may take over. Default 15. */
  readonly leaseDurationSeconds?: number;
  /** After so long without a successful renewal the holder stops acting; less than the lease's duration. Default 10. */
  readonly renewDeadlineSeconds?: number;
  /** Time between renewals; less than the renew deadline. Default 2. */
  readonly retryPeriodSeconds?: number;
  /**
   * The epoch that the database holds. The Lease gets a greater number when it is acquired, also if it is new: a Lease
   * that was deleted must not start the epochs again. Asked before each attempt; an error fails that attempt.
   */
  readonly minimumTransitions?: () => Promise<number> | number;
  /**
   * With it, a holder that misses its deadline pauses instead of giving up, and is told when it pauses and resumes. It resumes when a renewal
   * succeeds. A renewal carries the version of the Lease, so its success proves that no other process has led in between.
   */
  readonly onPause?: (paused: boolean) => void;
  /** Whether this process could do the work at this moment: asked when the leader seeks a successor. Default: no. */
  readonly canLead?: () => boolean;
  /** Annotations with which the leader tells others about itself. They are asked for at each renewal, so they cost no request. */
  readonly annotations?: () => Readonly<Record<string, string>>;
  readonly log?: Log;
}

/**
 * Annotations of the Lease by which a leader that can't do its work finds a candidate that can. It stays the leader until one has answered:
 * if all candidates have the same trouble, nothing changes hands.
 */
const handover = { wanted: 'subnetes.io/successor-wanted', successor: 'subnetes.io/successor' } as const;

/** The annotation with a leader's note for the next one. The epoch comes first, because an earlier release leaves the annotation in place. */
const noteKey = 'subnetes.io/handover';

/** The three times of a Lease. */
export type LeaseTimes = Required<
  Pick<LeaderElectionOptions, 'leaseDurationSeconds' | 'renewDeadlineSeconds' | 'retryPeriodSeconds'>
>;

/** Whether a leader with these times stops acting before another can take over. */
export const areLeaseTimes = ({
  leaseDurationSeconds: duration,
  renewDeadlineSeconds: deadline,
  retryPeriodSeconds: period,
}: LeaseTimes): boolean => Number.isInteger(duration) && period > 0 && period < deadline && deadline < duration;

/** The result of an election for its winner. */
export interface Leadership {
  /** `spec.leaseTransitions` as this process has written it: its epoch, greater than that of every leader before. */
  readonly transitions: number;
  /** What the leader directly before has passed to {@link LeaderElection.release}. */
  readonly note?: string;
}

/** One candidacy, with at most one leadership. A program that lost it must be restarted. */
export class LeaderElection {
  /** Resolves with the reason when the leadership, once acquired, is lost; never after {@link LeaderElection.release}. */
  readonly lost: Promise<string>;
  /** Resolves with the identity of the candidate that answered {@link LeaderElection.seekSuccessor}: time to {@link LeaderElection.release}. */
  readonly successor: Promise<string>;
  readonly identity: string;
  readonly #options: LeaderElectionOptions;
  readonly #durationMs: number;
  readonly #deadlineMs: number;
  readonly #periodMs: number;
  readonly #log: Log;
  readonly #watch: Reflector<Lease>;
  readonly #ended = new AbortController();
  #state: 'idle' | 'candidate' | 'leader' | 'lost' | 'released' = 'idle';
  #loseWith: (reason: string) => void = () => {};
  #handOverTo: (successor: string) => void = () => {};
  /** Why another process should lead. */
  #trouble: string | undefined;
  #note: string | undefined;
  /** The Lease as last seen, and when that version was first seen. */
  #seen: Lease | undefined;
  /** By the monotonic clock: the clocks of two machines may differ, and taking over too early does harm. */
  #seenAt = performance.now();
  #wake: () => void = () => {};
  /** The moment before the last renewal that succeeded was sent: our lease counts from there. */
  #renewedAt: Instant = now();
  #renewing: Promise<void> | undefined;
  /** Present while the leader is paused. */
  #pause: { readonly over: Promise<void>; readonly end: () => void } | undefined;

  constructor(options: LeaderElectionOptions) {
    const duration = options.leaseDurationSeconds ?? 15;
    const deadline = options.renewDeadlineSeconds ?? 10;
    const period = options.retryPeriodSeconds ?? 2;
    if (
      !areLeaseTimes({ leaseDurationSeconds: duration, renewDeadlineSeconds: deadline, retryPeriodSeconds: period })
    ) {
      throw new Error(
        'leader election: need 0 < retryPeriod < renewDeadline < leaseDuration, the last in whole seconds',
      );
    }
    this.#options = options;
    this.#durationMs = duration * 1000;
    this.#deadlineMs = deadline * 1000;
    this.#periodMs = period * 1000;
    this.#log = options.log ?? silentLog;
    this.identity = options.identity ?? `${hostname()}_${randomBytes(8).toString('hex')}`;
    this.lost = new Promise((resolve) => {
      this.#loseWith = resolve;
    });
    this.successor = new Promise((resolve) => {
      this.#handOverTo = resolve;
    });
    this.#watch = new Reflector<Lease>(options.client, leases, {
      namespace: options.namespace,
      fieldSelector: `metadata.name=${options.name}`,
      log: this.#log,
      onEvent: (event) => {
        // The watch may lag behind what a write or a read of ours has shown. An older version counts only if etcd was restored.
        const { resourceVersion } = event.object.metadata;
        const seen = this.#seen?.metadata.resourceVersion;
        const isOlder = resourceVersion && seen && compareVersions(resourceVersion, seen) < 0;
        if (isOlder && !this.#watch.doubtful) return;
        this.#observe(event.type === 'put' ? event.object : undefined);
      },
    });
  }

  /**
   * May this process act as the leader at this very moment? Compares clocks when it is called, so that a process that was
   * suspended past its deadline knows before any timer fires. Once false, it stays false, unless the leader only pauses.
   */
  holds(): boolean {
    if (this.#state !== 'leader') return false;
    if (elapsedMs(this.#renewedAt) < this.#deadlineMs) return true;
    if (this.#options.onPause) this.#beginPause();
    else this.#lose('the lease was not renewed in time');
    return false;
  }

  /** Waits while the leader is paused. Resolves with whether this process leads then. */
  async resumed(): Promise<boolean> {
    while (!this.holds() && this.#state === 'leader') await this.#pause?.over;
    return this.#state === 'leader';
  }

  #beginPause(): void {
    if (this.#pause) return;
    let end = (): void => {};
    const over = new Promise<void>((resolve) => {
      end = resolve;
    });
    this.#pause = { over, end };
    this.#log.warn('the lease was not renewed in time; writing nothing until it is', { lease: this.#options.name });
    this.#options.onPause?.(true);
  }

  #endPause(): void {
    const pause = this.#pause;
    this.#pause = undefined;
    pause?.end();
    if (!pause || this.#state !== 'leader') return;
    this.#log.info('the lease is renewed, and no other process has held it', { lease: this.#options.name });
    this.#options.onPause?.(false);
  }

  /** Asks, with the next renewal, for another process to lead, and names the reason. `undefined` withdraws the request. */
  seekSuccessor(trouble: string | undefined): void {
    this.#trouble = trouble;
  }

  /**
   * Waits until this process is the leader. It watches the Lease, so a released one is taken at once, an abandoned one as
   * soon as it has not changed for its duration.
   * @param onWait told when the Lease can't be taken at once
   * @throws the signal's reason
   */
  async acquire(signal?: AbortSignal, onWait: () => void = () => {}): Promise<Leadership> {
    if (this.#state !== 'idle') throw new Error('leader election: a candidacy is used once');
    this.#state = 'candidate';
    this.#watch.start();
    try {
      await this.#watch.synced(signal);
      const backoff = new Backoff(this.#periodMs / 8, this.#periodMs);
      for (;;) {
        const leadership = await this.#attempt(signal, onWait);
        if (leadership !== undefined) {
          this.#lead(leadership);
          return leadership;
        }
        onWait();
        await pause(backoff.next(), signal);
      }
    } catch (error) {
      this.#state = 'released';
      this.#ended.abort();
      await this.#watch.stop();
      throw error;
    }
  }

  /**
   * Gives the leadership back: the next candidate takes it at once. The number of transitions stays in the Lease.
   * Without a leadership it only ends the candidacy. Does not throw: a Lease that can't be given back runs out.
   */
  async release(note?: string): Promise<void> {
    const held = this.holds();
    if (held) this.#note = note;
    this.#trouble = undefined;
    if (this.#state !== 'lost') this.#state = 'released';
    this.#endPause();
    this.#ended.abort();
    await this.#renewing;
    await this.#watch.stop();
    if (!held) return;
    try {
      await this.#giveBack().catch(async (error: unknown) => {
        if (!(error instanceof KubeError && error.conflict)) throw error;
        // A successor has just answered, or a client has set a label.
        await this.#reread(undefined);
        await this.#giveBack();
      });
    } catch (error) {
      this.#log.warn('the lease could not be released, it will run out', { error: message(error) });
    }
  }

  async #giveBack(): Promise<void> {
    const lease = this.#seen;
    if (lease?.spec?.holderIdentity !== this.identity) return;
    await this.#write(lease, { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1, renewTime: microTime() });
    this.#log.info('leadership released', { lease: this.#options.name, identity: this.identity });
  }

  /** Waits until the Lease may be taken, and tries to. Undefined: another candidate was faster, or the server did not answer. */
  async #attempt(signal: AbortSignal | undefined, onWait: () => void): Promise<Leadership | undefined> {
    for (;;) {
      const changed = new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
      const waitMs = this.#msUntilFree();
      if (waitMs <= 0) break;
      onWait();
      const timer = new AbortController();
      await Promise.race([changed, pause(waitMs, anySignal(signal, timer.signal))]).finally(() => timer.abort());
    }
    try {
      const lease = this.#seen;
      const least = (await this.#options.minimumTransitions?.()) ?? 0;
      const sentAt = now();
      // The Lease names this process: an earlier attempt succeeded although its answer was lost. It has counted already.
      const ours = lease?.spec?.holderIdentity === this.identity;
      const before = lease?.spec?.leaseTransitions ?? 0;
      const transitions = ours && before > least ? before : Math.max(before, least) + 1;
      const time = microTime();
      const written = await this.#write(lease, {
        holderIdentity: this.identity,
        leaseDurationSeconds: this.#durationMs / 1000,
        acquireTime: time,
        renewTime: time,
        leaseTransitions: transitions,
      });
      if (elapsedMs(sentAt) >= this.#deadlineMs) return undefined; // old already: look again
      this.#renewedAt = sentAt;
      this.#remember(written);
      const left = lease?.metadata.annotations?.[noteKey];
      const isForUs = !lease?.spec?.holderIdentity && transitions === before + 1 && left?.startsWith(`${before} `);
      return isForUs ? { transitions, note: left?.slice(`${before} `.length) ?? '' } : { transitions };
    } catch (error) {
      signal?.throwIfAborted();
      const lostRace = error instanceof KubeError && (error.conflict || error.alreadyExists);
      if (lostRace) this.#log.debug('another candidate was faster', { lease: this.#options.name });
      else this.#log.warn('the lease could not be acquired', { lease: this.#options.name, error: message(error) });
      await this.#reread(signal);
      return undefined;
    }
  }

  /** Milliseconds until the Lease may be taken: its whole duration from when its present version was first seen here. */
  #msUntilFree(): number {
    const spec = this.#seen?.spec;
    if (!spec?.holderIdentity || spec.holderIdentity === this.identity) return 0;
    return (spec.leaseDurationSeconds ?? this.#durationMs / 1000) * 1000 - (performance.now() - this.#seenAt);
  }

  #lead(leadership: Leadership): void {
    this.#state = 'leader';
    this.#log.info('leadership acquired', {
      lease: this.#options.name,
      identity: this.identity,
      transitions: leadership.transitions,
    });
    this.#renewing = this.#renew();
  }

  /** Renews until the end of the leadership. */
  async #renew(): Promise<void> {
    const { signal } = this.#ended;
    let timer: NodeJS.Timeout | undefined;
    const arm = () => {
      clearTimeout(timer);
      timer = setTimeout(() => this.holds(), Math.max(1, this.#deadlineMs - elapsedMs(this.#renewedAt)));
    };
    try {
      for (let triedAt = this.#renewedAt; ; ) {
        arm();
        // The deadline counts from the request, and so does the period: a slow answer must not delay the next renewal too.
        await pause(Math.max(0, this.#periodMs - elapsedMs(triedAt)), signal);
        triedAt = now();
        await this.#renewOnce(signal);
      }
    } catch {
      // The leadership is lost or released; both have been reported.
    } finally {
      clearTimeout(timer);
    }
  }

  async #renewOnce(signal: AbortSignal): Promise<void> {
    if (!this.holds() && !this.#pause) return;
    const lease = this.#seen;
    const sentAt = now();
    try {
      // Not ended by the signal: release() needs to know the version that this renewal makes.
      const written = await this.#write(lease, { ...lease?.spec, renewTime: microTime() });
      this.#remember(written);
      // The lease counts from the request. If that is longer ago than the deadline, another process may lead by now.
      if (this.holds() || this.#pause) this.#renewedAt = sentAt;
      if (this.holds()) this.#endPause();
    } catch (error) {
      signal.throwIfAborted();
      this.#log.warn('the lease could not be renewed', { lease: this.#options.name, error: message(error) });
      if (error instanceof KubeError && error.notFound) this.#lose('the lease was deleted');
      // The Lease was changed: by a client that set a label, by an earlier renewal whose answer was lost, or by a new holder.
      else if (error instanceof KubeError && error.status === 409) await this.#reread(signal);
    }
  }

  /** Writes the Lease: only on top of the version seen, or as a new one. */
  #write(lease: Lease | undefined, spec: Lease['spec']): Promise<Lease> {
    const { client, namespace, name, annotations: own } = this.#options;
    const { [handover.wanted]: _, [handover.successor]: successor, ...others } = lease?.metadata.annotations ?? {};
    const sought = this.#trouble === undefined ? {} : { [handover.wanted]: this.#trouble };
    const answered = this.#trouble === undefined || successor === undefined ? {} : { [handover.successor]: successor };
    const told = own?.() ?? {};
    const kept = Object.fromEntries(Object.entries(others).filter(([key]) => !(key in told) && key !== noteKey));
    const note = this.#note === undefined ? {} : { [noteKey]: `${spec?.leaseTransitions} ${this.#note}` };
    const annotations = { ...kept, ...(this.#state === 'released' ? note : told), ...sought, ...answered };
    const metadata: ObjectMeta = { ...(lease?.metadata ?? { namespace, name }), annotations };
    const object = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec } as Lease;
    // One try must leave time for another before the deadline, unless that has passed.
    const options = { unfenced: true, deadlineMs: this.#pause ? this.#deadlineMs : this.#deadlineMs / 2 };
    return lease === undefined ? client.create(leases, object, options) : client.replace(leases, object, options);
  }

  /** Reads the Lease from the quorum, because the watch may lag behind. */
  async #reread(signal: AbortSignal | undefined): Promise<void> {
    const { client, namespace, name } = this.#options;
    try {
      this.#observe(await client.get<Lease>(leases, { namespace, name }, { signal, deadlineMs: this.#deadlineMs / 2 }));
    } catch (error) {
      if (error instanceof KubeError && error.notFound) this.#observe(undefined);
    }
  }

  /** Takes in a Lease from the watch or a read. */
  #observe(lease: Lease | undefined): void {
    if (this.#state === 'leader') {
      const holder = lease?.spec?.holderIdentity;
      if (lease === undefined) this.#lose('the lease was deleted');
      else if (holder !== this.identity)
        this.#lose(holder ? `the lease is held by ${holder}` : 'the lease was released');
      else this.#remember(lease);
      const successor = lease?.metadata.annotations?.[handover.successor];
      if (successor && this.#trouble !== undefined) this.#handOverTo(successor);
      return;
    }
    this.#remember(lease);
    if (lease) void this.#answer(lease);
    this.#wake();
  }

  /** Tells a leader that seeks a successor that this process can lead. */
  async #answer({ metadata }: Lease): Promise<void> {
    const { client, namespace, name, canLead } = this.#options;
    const { [handover.wanted]: trouble, [handover.successor]: successor } = metadata.annotations ?? {};
    if (trouble === undefined || successor !== undefined || this.#state !== 'candidate' || !canLead?.()) return;
    this.#log.info('the leader seeks a successor; this process can lead', { lease: name, trouble });
    const patch = { metadata: { annotations: { [handover.successor]: this.identity } } };
    const { resourceVersion } = metadata;
    // After a conflict the watch shows the newer Lease, and this method runs again.
    await client
      .patch(leases, { namespace, name }, patch, { unfenced: true, resourceVersion })
      .catch((error: unknown) => {
        if (error instanceof KubeError && error.conflict) return;
        this.#log.warn('the leader could not be answered', { lease: name, error: message(error) });
      });
  }

  #remember(lease: Lease | undefined): void {
    const version = lease?.metadata.resourceVersion;
    if (version !== undefined && version === this.#seen?.metadata.resourceVersion) return;
    this.#seen = lease;
    this.#seenAt = performance.now();
  }

  #lose(reason: string): void {
    if (this.#state !== 'leader') return;
    this.#state = 'lost';
    this.#endPause();
    this.#log.error('leadership lost', { lease: this.#options.name, identity: this.identity, reason });
    this.#ended.abort(new Error(reason));
    this.#loseWith(reason);
    void this.#watch.stop();
  }
}

function message(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
