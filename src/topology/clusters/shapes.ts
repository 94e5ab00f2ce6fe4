/** Reads JSON of a stranger: each reader returns what it knows of a value, and throws {@link Malformed} for the rest. */

/** Its message is the place of the mistake, and quotes nothing. */
export class Malformed extends Error {
  override readonly name = 'Malformed';
}

/** @param path the place of the value, for example `nodes[0].address` */
export type Reader<T> = (value: unknown, path: string) => T;

function refuse(path: string): never {
  throw new Malformed(path);
}

/** A text of limited length that passes a test. */
export const text =
  (longest: number, isRight: (text: string) => boolean): Reader<string> =>
  (value, path) =>
    typeof value === 'string' && value.length <= longest && isRight(value) ? value : refuse(path);

/** A DNS label. */
export const label = text(63, (name) => /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(name));

/** One of some words. */
export const oneOf =
  <T extends string>(...words: readonly T[]): Reader<T> =>
  (value, path) =>
    words.find((word) => word === value) ?? refuse(path);

/** A whole number within limits. */
export const integer =
  (least: number, most: number): Reader<number> =>
  (value, path) =>
    typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most ? value : refuse(path);

/** A list of limited length. */
export const list =
  <T>(most: number, item: Reader<T>): Reader<readonly T[]> =>
  (value, path) =>
    Array.isArray(value) && value.length <= most
      ? value.map((each, index) => item(each, `${path}[${index}]`))
      : refuse(path);

/** A field that may be absent. */
export const optional =
  <T>(reader: Reader<T>): Reader<T | undefined> =>
  (value, path) =>
    value === undefined ? undefined : reader(value, path);

/** An object with a reader for each field of its type. Other fields are left out, as the API server would drop them. */
export const record =
  <T>(fields: { readonly [K in keyof Required<T>]: Reader<T[K]> }): Reader<T> =>
  (value, path) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return refuse(path);
    const entries = Object.entries<Reader<unknown>>(fields).map(([key, reader]) => [
      key,
      reader(Reflect.get(value, key), `${path}.${key}`),
    ]);
    return Object.fromEntries(entries.filter(([, each]) => each !== undefined)) as T;
  };
