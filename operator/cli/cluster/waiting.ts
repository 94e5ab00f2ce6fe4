/** How the installer waits: it reports progress and known causes at once, and gives up early when waiting can't help. */

import { setTimeout as delay } from 'node:timers/promises';
import { isTransient } from '../../../src/kube/errors.ts';
import { UsageError } from '../errors.ts';
import { print, progress } from '../report.ts';

/** Why something is not ready, and what to do about it. */
export interface Trouble {
  readonly message: string;
  /**
   * - `usual`: every start goes through it, so it is reported only when it stays.
   * - `wrong`: reported at once; the wait fails when it stays.
   * - `final`: the wait fails at once.
   */
  readonly gravity: 'usual' | 'wrong' | 'final';
  /** What to do after the wait has failed, if it would not help to repeat the command. */
  readonly cure?: string;
}

/** One observation: the result, or how far things are. */
export type Observation<T> =
  | { readonly result: T }
  | {
      /** Empty for a wait that is not worth a line while it is short. */
      readonly state: string;
      readonly trouble?: Trouble | undefined;
      /** How much is done. The time limit starts again when it grows: a rollout takes as long as the cluster has nodes. */
      readonly steps?: number;
    };

/** The limits of a wait. */
export interface Patience {
  readonly seconds: number;
  readonly signal: AbortSignal;
}

/** Milliseconds for which a trouble of each gravity must stay until it is reported, and until the wait fails. */
const limits = {
  usual: { report: 20_000, fail: Infinity },
  wrong: { report: 0, fail: 90_000 },
  final: { report: Infinity, fail: 0 },
} as const;

/** Observes until there is a result. @throws UsageError that names the cause */
export async function waitUntil<T>(
  what: string,
  { seconds, signal }: Patience,
  observe: () => Promise<Observation<T>>,
): Promise<T> {
  let started = performance.now();
  let steps = 0;
  const reported = new Set<string>();
  let present = { message: '', since: started };
  for (;;) {
    const asked = performance.now();
    const observed = await observe().catch((error: unknown): Observation<T> => {
      if (!isTransient(error)) throw error;
      return {
        state: 'the API server is slow or away; trying again',
        trouble: { gravity: 'usual', message: error.message },
        steps,
      };
    });
    if ('result' in observed) return observed.result;
    const now = performance.now();
    if (observed.steps !== undefined && observed.steps > steps) started = now;
    steps = observed.steps ?? 0;
    const { message = '', gravity = 'usual', cure = 'Run the same command again to go on' } = observed.trouble ?? {};
    if (message !== present.message) present = { message, since: now };
    const isLate = now - started > seconds * 1000;
    if (isLate || now - present.since >= limits[gravity].fail)
      throw new UsageError(
        `${what} is not ready after ${isLate ? seconds : Math.round((now - started) / 1000)} s: ${message || observed.state || 'Kubernetes reports no progress'}\n${cure}`,
      );
    const isDue = message !== '' && now - present.since >= limits[gravity].report;
    if (observed.state !== '' && !reported.has(observed.state)) print('stderr', `… ${observed.state}`);
    reported.add(observed.state);
    if (isDue && !reported.has(message)) {
      progress('warning', message);
      reported.add(message);
    }
    // The lists of a large cluster take long, and cost its API server as much.
    await delay(Math.max(500, 4 * (now - asked)), undefined, { signal });
  }
}
