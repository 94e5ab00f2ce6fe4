/** The documents of a file as kubectl finds them: JSON values one after the other, or YAML between lines of `---`. */
import { paced, type Tick } from '../tick.ts';
import { YamlError } from './cursor.ts';
import { jsonTree } from './json.ts';
import { type YamlNode, yamlTree } from './nodes.ts';
import { type Allowance, type RepeatedKey, sentValue } from './values.ts';

/** One document. Offsets within it count from `base`. */
export type StreamDocument = { readonly base: number } & (
  | { readonly error: YamlError; readonly end: number }
  | {
      readonly root: YamlNode;
      readonly value: unknown;
      readonly repeated: readonly RepeatedKey[];
      /** Where text begins that kubectl ignores. */
      readonly ignored?: number;
    }
);

/** Aliases may multiply a text that far. */
const mostAliased = 1_000_000;

/** Reads the documents. After one that is wrong kubectl stops; this goes on where it can. */
export function* documentsOf(text: string, tick?: Tick): Generator<StreamDocument> {
  const allowance: Allowance = { values: mostAliased };
  const step = paced(tick, 20_000);
  let offset = text.startsWith('\uFEFF') ? 1 : 0;
  const after = (pattern: RegExp): number | undefined => {
    pattern.lastIndex = offset;
    return pattern.test(text) ? pattern.lastIndex : undefined;
  };
  for (let count = 0; count > 0 || after(/\s*\{/y) !== undefined; count++) {
    if (after(/\s*$/y) !== undefined) return;
    const document = attempt(0, text.length, () => {
      const { root, end } = jsonTree(text, offset, step);
      offset = end;
      return { root, ...sentValue(root, allowance) };
    });
    // Until the second value kubectl may change its mind: {a: 1} is YAML.
    if ('error' in document && count < 2) {
      if (count === 1) offset = after(/[^\P{White_Space}\n]*\n?/uy)!;
      break;
    }
    yield document;
    if ('error' in document) return;
  }
  const separators = /(?<=^\uFEFF?|\n)---([^\n]*)\n?/g;
  separators.lastIndex = offset;
  while (offset < text.length) {
    let separator = separators.exec(text);
    // One that ends no document is left to the parser.
    if (separator?.index === offset && isBare(separator)) separator = separators.exec(text);
    const [base, end] = [offset, separator?.index ?? text.length];
    const part = text.slice(base, end);
    yield attempt(base, end, () => {
      const tree = yamlTree(part.endsWith('\n') ? part : `${part}\n`, step);
      return { ...tree, ...sentValue(tree.root, allowance) };
    });
    offset = separator ? separators.lastIndex : end;
    if (separator && !isBare(separator))
      yield { base: end, end: offset, error: new YamlError(3, 'text after ---: begin it on the next line') };
  }
}

const isBare = ([, rest = '']: RegExpExecArray): boolean => /^\p{White_Space}*(?:#|$)/u.test(rest);

function attempt<T>(base: number, end: number, read: () => T) {
  try {
    return { base, ...read() };
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return { base, end, error };
  }
}
