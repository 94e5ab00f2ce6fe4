// The part of kubectl's JSONPath templates that tests use: text, fields, indexes, [*] and filters by equality.

/** Steps of one expression: each takes a value to those under it. */
type Step = (value: unknown) => readonly unknown[];

/** A template: text, and expressions in braces. */
export type JsonPath = readonly (string | readonly Step[])[];

const stepPattern = /\.((?:[^.[\]\\]|\\.)+)|\[(\*|\d+)\]|\[\?\(@\.([\w.]+) ?== ?["']([^"']*)["']\)\]/y;

/** Reads a template; undefined when it has more than this module knows. */
export function parseJsonPath(template: string): JsonPath | undefined {
  const parts: (string | readonly Step[])[] = [];
  for (const [index, part] of template.split(/\{([^{}]*)\}/).entries()) {
    const parsed = index % 2 === 0 ? part : stepsOf(part);
    if (parsed === undefined || (index % 2 === 0 && /[{}]/.test(part))) return undefined;
    parts.push(parsed);
  }
  return parts;
}

function stepsOf(expression: string): readonly Step[] | undefined {
  const steps: Step[] = [];
  for (let at = 0; at < expression.length; at = stepPattern.lastIndex) {
    stepPattern.lastIndex = at;
    const match = stepPattern.exec(expression);
    if (match === null) return undefined;
    const [, field, index, key, wanted] = match;
    if (field !== undefined) steps.push((value) => fieldOf(value, field.replace(/\\(.)/g, '$1')));
    else if (key !== undefined)
      steps.push((value) => itemsOf(value).filter((item) => String(walk(item, key.split('.'))) === wanted));
    else if (index === '*') steps.push(itemsOf);
    else steps.push((value) => itemsOf(value).slice(Number(index), Number(index) + 1));
  }
  return steps;
}

/** The values that the template's only expression finds. */
export function valuesAt(path: readonly Step[], object: unknown): readonly unknown[] {
  return path.reduce<readonly unknown[]>((values, step) => values.flatMap(step), [object]);
}

/** The text that kubectl prints for an object. */
export function printJsonPath(template: JsonPath, object: unknown): string {
  return template
    .map((part) => (typeof part === 'string' ? part : valuesAt(part, object).map(textOf).join(' ')))
    .join('');
}

/** A value as kubectl prints it. */
export const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function fieldOf(value: unknown, name: string): readonly unknown[] {
  const found = typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;
  return found === undefined || found === null ? [] : [found];
}

const walk = (value: unknown, names: readonly string[]): unknown =>
  names.reduce<unknown>((at, name) => fieldOf(at, name)[0], value);
