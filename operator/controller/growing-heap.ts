/** Saves a start most full garbage collections: nearly all that it keeps is still in use, so they would free little. */
import { setFlagsFromString } from 'node:v8';

const FLAG = '--heap-growing-percent=';
const PERCENT = 150;
/** Milliseconds between two looks. The first pass follows a complete store within one. */
const LOOK_MS = 3000;

/** Lets the heap grow in large steps until the controller has been ready for a moment. Then the command line's value counts again. */
export function growHeapUntil(isReady: () => boolean): void {
  const given = process.execArgv.findLast((flag) => flag.startsWith(FLAG));
  if (given === undefined) return;
  setFlagsFromString(`${FLAG}${PERCENT}`);
  let wasReady = false;
  const timer = setInterval(() => {
    if (wasReady) {
      clearInterval(timer);
      setFlagsFromString(given);
    }
    wasReady = isReady();
  }, LOOK_MS).unref();
}
