// Inputs that are almost right: a good example in which some parts were replaced.
import fc from 'fast-check';

/** How often each property is tried: quick by default, long in `make endurance`. */
export const settings = { seed: Number(process.env.SEED ?? 1), numRuns: Number(process.env.FUZZ_RUNS ?? 300) };

const strange = fc.oneof(
  fc.constantFrom<unknown>(
    null,
    '',
    0,
    -1,
    1e21,
    [],
    {},
    [[]],
    '__proto__',
    'constructor',
    ['set', {}],
    ['map', [[]]],
    ['uuid'],
  ),
  fc.jsonValue({ maxDepth: 3 }),
);

/** A copy of a JSON value in which the part at a place, counted through the whole value, is another. */
function replaceAt(value: unknown, place: number, by: unknown): unknown {
  let left = place;
  const visit = (part: unknown): unknown => {
    if (left-- === 0) return by;
    if (Array.isArray(part)) return part.map(visit);
    if (typeof part !== 'object' || part === null) return part;
    return Object.fromEntries(Object.entries(part).map(([key, member]) => [key, visit(member)]));
  };
  return visit(value);
}

/** One of the examples with up to three parts replaced. */
export const broken = (...examples: readonly unknown[]): fc.Arbitrary<unknown> =>
  fc
    .tuple(fc.constantFrom(...examples), fc.array(fc.tuple(fc.nat(40), strange), { maxLength: 3 }))
    .map(([example, changes]) => changes.reduce((value, [place, by]) => replaceAt(value, place, by), example));

/** One of the texts with up to three pieces replaced. */
export const brokenText = (...examples: readonly string[]): fc.Arbitrary<string> =>
  fc
    .tuple(
      fc.constantFrom(...examples),
      fc.array(fc.tuple(fc.nat(), fc.nat(4), fc.string({ unit: 'binary', maxLength: 4 })), { maxLength: 3 }),
    )
    .map(([example, changes]) =>
      changes.reduce((text, [place, length, by]) => {
        const at = place % (text.length + 1);
        return text.slice(0, at) + by + text.slice(at + length);
      }, example),
    );

/** Runs a parser: what it throws must be an error of this kind. Returns its result; `undefined` if it refused. */
export function refusesWith<T>(kind: abstract new (...parts: never[]) => Error, parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof kind) return undefined;
    throw error;
  }
}
