/**
 * Keeps the controller from fighting over fields of objects that belong to Kubernetes or to another project.
 *
 * A stage patches an object only when the object lacks what the stage wants. If the same patch is needed twice in a row, another writer
 * has therefore reverted the first one. After a few reverts the patch waits, with back-off. A different patch never waits.
 */
import { createHash } from 'node:crypto';
import { Backoff } from '../../src/backoff.ts';
import type { Log } from '../../src/log.ts';

/** The number of reverts in a row that the controller repairs at once. */
const FREE_REVERTS = 3;
/** A write that lasts this long ends the count. */
const LASTING_MS = 60_000;
const FIRST_PAUSE_MS = 10_000;
const LONGEST_PAUSE_MS = 300_000;

/** A patch was not sent, because another writer keeps reverting it. */
export class ContestedError extends Error {
  /** Milliseconds until the patch may be sent again. */
  readonly waitMs: number;
  /** Whether the pause began with this attempt. */
  readonly isNew: boolean;

  constructor(id: string, waitMs: number, isNew: boolean) {
    super(`another controller keeps reverting a change of ${id}`);
    this.name = 'ContestedError';
    this.waitMs = waitMs;
    this.isNew = isNew;
  }
}

/** The last patch of some fields of one object. */
interface LastPatch {
  readonly digest: string;
  readonly backoff: Backoff;
  reverts: number;
  /** When the patch may be sent again. It is `undefined` until the latest write is known to be reverted. */
  notBefore: number | undefined;
  expiry?: NodeJS.Timeout;
}

/** The recent patches of one controller. */
export class ContestedFields {
  readonly #log: Log;
  readonly #patches = new Map<string, LastPatch>();

  constructor(log: Log) {
    this.#log = log;
  }

  /**
   * Calls `send`, unless the patch has to wait.
   * @param id kind and key of the object
   * @throws ContestedError
   */
  async write<T>(id: string, uid: string | undefined, patch: object, send: () => Promise<T>): Promise<T> {
    const fields = fieldsOf(patch);
    const key = `${id} ${fields}`;
    const digest = digestOf(uid, patch);
    const before = this.#patches.get(key);
    const repeated = before?.digest === digest ? before : undefined;
    if (repeated) {
      const now = performance.now();
      const isNew = repeated.notBefore === undefined;
      if (isNew) repeated.reverts++;
      repeated.notBefore ??= repeated.reverts > FREE_REVERTS ? now + repeated.backoff.next() : now;
      const waitMs = Math.ceil(repeated.notBefore - now);
      if (waitMs > 0) {
        if (isNew) this.#log.warn('another controller keeps reverting these fields', { object: id, fields, waitMs });
        this.#keep(key, repeated, waitMs + LASTING_MS);
        throw new ContestedError(id, waitMs, isNew);
      }
    }
    const answer = await send();
    const backoff = repeated?.backoff ?? new Backoff(FIRST_PAUSE_MS, LONGEST_PAUSE_MS, 0.5);
    this.#keep(key, { digest, backoff, reverts: repeated?.reverts ?? 0, notBefore: undefined }, LASTING_MS);
    return answer;
  }

  #keep(key: string, patch: LastPatch, milliseconds: number): void {
    clearTimeout(this.#patches.get(key)?.expiry);
    patch.expiry = setTimeout(() => this.#patches.delete(key), milliseconds).unref();
    this.#patches.set(key, patch);
  }
}

/** The fields that a patch sets, two levels deep, such as `status.loadBalancer, status.conditions`. */
const fieldsOf = (patch: object): string =>
  Object.entries(patch)
    .flatMap(([name, value]: [string, unknown]) =>
      typeof value === 'object' && value !== null && !Array.isArray(value)
        ? Object.keys(value).map((member) => `${name}.${member}`)
        : name,
    )
    .join(', ');

/** A condition that is written again has a new time, which does not make the patch a different one. */
const digestOf = (uid: string | undefined, patch: object): string =>
  createHash('sha256')
    .update(JSON.stringify([uid, patch], (name, value: unknown) => (name === 'lastTransitionTime' ? undefined : value)))
    .digest('base64');
