// Importing this file gives fast-check the seed, so that a commit that passes once passes again.
import fc from 'fast-check';

/** `SEED` chooses other cases. `make test-all` takes new ones each time, and a failure prints their seed. */
export const seed = Number(process.env.SEED ?? (process.env.NEW_SEEDS ? Math.floor(Math.random() * 1e9) : 1));

fc.configureGlobal({ seed });
