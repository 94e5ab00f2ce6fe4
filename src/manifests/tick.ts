/** How long work shows that it goes on. No timer fires while it computes. */

/** Called now and then during long work. */
export type Tick = () => void;

/** A function to call at each step, which ticks once in so many. Short work never ticks. */
export function paced(tick: Tick | undefined, steps = 200): () => void {
  let count = 0;
  return () => {
    if (++count % steps === 0) tick?.();
  };
}
