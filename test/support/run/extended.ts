// Cases that "make test" leaves out although their file is in it. They need the cluster or the state of that file, which a copy in a folder
// "extended" would have to build again. Every other way to run the file runs them.

/** The runner sets this variable when it leaves out the folders "extended". */
const isGate = process.env.SUBNETES_GATE === '1';

/** Like `it`, for a case that "make test" leaves out. No later case of the gate may depend on it. */
export function extendedIt(title: string, body: (this: Mocha.Context) => unknown): void {
  if (!isGate) it(title, body);
}

/** The variants of a case. "make test" tries only the first. */
export const variants = <T>(all: readonly T[]): readonly T[] => (isGate ? all.slice(0, 1) : all);
