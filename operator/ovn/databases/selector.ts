/** The selector of the nodes that may hold the databases: `key` or `key=value`, several of them separated by commas. */

const term = '[A-Za-z0-9][A-Za-z0-9./_-]*(=[A-Za-z0-9._-]+)?';

/** A regular expression for JavaScript and Go. */
export const selectorPattern = `^${term}(,${term})*$`;

export const selectorAdvice = 'write key or key=value, and separate several by commas, as in pool=system';

/** A label that a node must have; with any value if none is given. */
export interface Requirement {
  readonly key: string;
  readonly value: string | undefined;
}

export const requirementsOf = (selector: string): readonly Requirement[] =>
  selector.split(',').map((text) => {
    const [key = '', value] = text.split('=');
    return { key, value };
  });

export const matches = (selector: string, labels: Readonly<Record<string, string>>): boolean =>
  requirementsOf(selector).every(
    ({ key, value }) => Object.hasOwn(labels, key) && labels[key] === (value ?? labels[key]),
  );
