/** The tree of a JSON value in a stream of them. */
import type { Tick } from '../tick.ts';
import { YamlError } from './cursor.ts';
import type { Pair, Scalar, YamlNode } from './nodes.ts';
import { deepest, depthMistake } from './tokens.ts';

/**
 * Reads the value that begins at an offset.
 * @throws YamlError when the text there is not JSON
 */
export function jsonTree(text: string, from: number, tick?: Tick): { readonly root: YamlNode; readonly end: number } {
  let offset = from;
  const take = (pattern: RegExp): string => {
    pattern.lastIndex = offset;
    const found = pattern.exec(text)?.[0] ?? '';
    offset += found.length;
    return found;
  };
  const next = (): string => {
    take(/[ \t\r\n]*/y);
    return text.charAt(offset);
  };
  const pass = (char: string): boolean => next() === char && ++offset > 0;
  const fail = (message: string): never => {
    throw new YamlError(offset, message);
  };
  const between = <T>(end: string, entry: () => T): readonly T[] => {
    const entries: T[] = [];
    if (pass(end)) return entries;
    do entries.push(entry());
    while (pass(','));
    return pass(end) ? entries : fail(`a comma or a ${end} is missing before this`);
  };
  const pair = (depth: number): Pair => {
    const key = next() === '"' ? node(depth) : fail('a key in double quotes is missing here');
    return [key, pass(':') ? node(depth) : fail('a colon is missing here')];
  };
  const node = (depth: number): YamlNode => {
    tick?.();
    if (depth > deepest) fail(depthMistake);
    const first = next();
    const start = offset;
    if (pass('[')) return { kind: 'list', start, items: between(']', () => node(depth + 1)) };
    if (pass('{')) return { kind: 'map', start, pairs: between('}', () => pair(depth + 1)) };
    if (first === '"')
      for (offset++; offset < text.length && text[offset++] !== '"'; ) offset += Number(text[offset - 1] === '\\');
    else take(/[\w.+-]*/y);
    try {
      return { kind: 'scalar', start, end: offset, value: JSON.parse(text.slice(start, offset)) as Scalar };
    } catch {
      throw new YamlError(start, 'this is no value of JSON');
    }
  };
  const root = node(0);
  return { root, end: offset };
}
