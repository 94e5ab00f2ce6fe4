/** What the end of a watch means for the next one: list again or resume, with or without WatchList, and how long to wait. */
import { KubeError } from './errors.ts';

/** The reflector ended the session itself, to begin another. */
export class SessionEnded extends Error {}

/** Nothing came for too long. */
export class Silence extends Error {
  /** Whether the initial events of a WatchList were still to come. */
  readonly initial: boolean;

  constructor(message: string, initial: boolean) {
    super(message);
    this.initial = initial;
  }
}

/** The server ended a watch without an error, before the watch had brought anything. */
export class EarlyEnd extends Error {}

/** The conclusion from an error that ended a watch. */
export interface WatchEnd {
  /** The collection must be listed again before the next watch. */
  readonly relist?: boolean;
  /** The server has no WatchList that works. */
  readonly noWatchList?: boolean;
  /** The server is away or busy, so a list would fare no better. */
  readonly isAway?: boolean;
  /** For the log. */
  readonly message: string;
  /** Whether an administrator should look at it. */
  readonly isWarning?: boolean;
}

/**
 * Answers that mean that WatchList does not work: parameters refused (400, 422: servers before 1.32), and a server whose etcd can't
 * report its progress (before 3.4.31 and 3.5.13), which accepts the watch and then sends an ERROR event with code 500.
 * A passing 500 has the same effect, which is harmless: list and watch always work.
 */
const NO_WATCH_LIST: ReadonlySet<number> = new Set([400, 422, 500, 501]);

/**
 * Concludes from the error that ended a watch.
 * @param listing whether a WatchList was to bring the whole collection
 */
export function watchEnd(error: unknown, listing: boolean): WatchEnd {
  if (error instanceof Silence)
    return { noWatchList: error.initial, message: 'the watch was silent for too long, opening it again' };
  if (error instanceof EarlyEnd) return { message: 'watch interrupted' };
  if (!(error instanceof KubeError)) return { message: 'watch failed', isWarning: true };
  if (error.gone || error.causes.some((cause) => cause.reason === 'ResourceVersionTooLarge'))
    return { relist: true, message: 'the version to watch from is not available any more, listing again' };
  // From the same version, the same event would come again.
  if (error.reason === 'BadResponse')
    return { relist: true, noWatchList: listing, message: 'the watch is unreadable, listing instead', isWarning: true };
  if (listing && NO_WATCH_LIST.has(error.status))
    return { noWatchList: true, message: 'the server has no WatchList, using list and watch' };
  // A restarting server or a proxy does this: a warning follows only if the next attempt fails too.
  if (error.reason === 'ConnectionLost') return { message: 'watch interrupted' };
  // This is how the server reports an event that it can't send, such as the deletion of an object that it can't decode.
  if (error.status === 500) return { relist: true, message: 'watch failed, listing again', isWarning: true };
  const isAway = error.reason === 'Unreachable' || error.status === 429 || error.status === 503;
  return { isAway, message: 'watch failed', isWarning: true };
}
