/** Decides which failed calls to the API server are tried again. */

import type { Backoff } from '../backoff.ts';
import { KubeError } from './errors.ts';

/** Attempts of a read before its last error is given to the caller. */
const READ_ATTEMPTS = 6;

/**
 * Whether and when the call may be tried again. A read: after any temporary error. A write: only if it surely was not
 * executed, that is refused with 401 or 429, refused by a server that is starting or ending, or never sent.
 */
export function retryDelayMs(
  error: unknown,
  write: boolean,
  attempt: number,
  renewedToken: boolean,
  backoff: Backoff,
): number | undefined {
  if (!(error instanceof KubeError)) return undefined;
  if (error.status === 401) return renewedToken ? undefined : 0;
  // A PodDisruptionBudget also answers with 429, and its refusal can last for any time.
  if (error.causes.some(({ reason }) => reason === 'DisruptionBudget')) return undefined;
  const passing =
    error.status === 429 ||
    (error.status === 503 && error.executed === 'no') ||
    error.reason === 'Unreachable' ||
    (!write && (error.status >= 500 || error.reason === 'ConnectionLost' || error.reason === 'BadResponse'));
  if (!passing || (!write && attempt >= READ_ATTEMPTS && error.reason !== 'Unreachable')) return undefined;
  const own = backoff.next();
  return error.retryAfterSeconds === undefined ? own : Math.max(error.retryAfterSeconds * 1000, own);
}
