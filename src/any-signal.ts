/** `AbortSignal.any` that also works with a time-out on Node.js 20. */

/** The sources of each combined signal, for as long as that lives. */
const sources = new WeakMap<AbortSignal, readonly AbortSignal[]>();

/**
 * A signal that aborts with the first of these. Node.js 20 holds them only weakly: it collects an `AbortSignal.timeout` that nothing
 * else refers to, and the time-out never comes.
 */
export function anySignal(...signals: readonly (AbortSignal | undefined)[]): AbortSignal {
  const given = signals.filter((signal) => signal !== undefined);
  const combined = AbortSignal.any(given);
  sources.set(combined, given);
  return combined;
}
