/** Work during a migration repeats several times a second, so only its first failure is reported, and none after it has stopped. */
export function warnOnce(stopped: AbortSignal, warn: (error: unknown) => void): (error: unknown) => void {
  let hasWarned = false;
  return (error) => {
    if (!hasWarned && !stopped.aborted) warn(error);
    hasWarned = true;
  };
}
