// Deadlines are there to notice what never happens. On a slow or overloaded machine they must be longer: PATIENCE=3 triples them.
const factor = Number(process.env.PATIENCE || 1);
if (!(factor >= 1)) throw new Error(`PATIENCE=${process.env.PATIENCE} is not a number from 1 on`);

/** How long to wait on this machine, in the unit of `time`. Not for a time that a test measures, or during which it proves silence. */
export const patient = (time: number): number => Math.ceil(time * factor);
