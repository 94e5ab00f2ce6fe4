/** Reads the text of scalars: plain ones, those in quotes, and blocks. */
import { type Cursor, isBlank, isBreak, isGap } from './cursor.ts';

export const tabMistake = 'a tab in the indentation: write spaces';

/** What line breaks between two words become: one is a blank, and of several the first is dropped. */
const folded = (breaks: string): string => (breaks.startsWith('\n') ? breaks.slice(1) || ' ' : breaks);

/**
 * Passes the gap between two words.
 * @param indent before this column of a line no tab may be
 */
function takeGap(cursor: Cursor, indent: number): { readonly blanks: string; readonly breaks: string } {
  const blanks = cursor.take(/[ \t]*/y);
  let breaks = '';
  while (isBreak(cursor.at())) {
    breaks += cursor.takeBreak();
    cursor.take(/ */y);
    if (cursor.at() === '\t' && cursor.column < indent) cursor.fail(tabMistake);
    cursor.take(/[ \t]*/y);
  }
  return { blanks, breaks };
}

/**
 * A scalar without quotes. The cursor also passes the gap behind it.
 * @param indent the column from which a line continues it
 */
export function plainScalar(cursor: Cursor, indent: number, isInFlow: boolean): { text: string; end: number } {
  let text = '';
  let gap = '';
  let end = cursor.offset;
  const endsWord = (char: string): boolean =>
    isGap(char) || (char === ':' && isGap(cursor.at(1))) || (isInFlow && ',?[]{}'.includes(char));
  while (!cursor.isAtMarker() && cursor.at() !== '#') {
    const start = cursor.offset;
    while (!endsWord(cursor.at())) cursor.offset++;
    if (cursor.offset === start) break;
    end = cursor.offset;
    text += gap + cursor.text.slice(start, end);
    if (!isGap(cursor.at())) break;
    const { blanks, breaks } = takeGap(cursor, indent);
    gap = breaks === '' ? blanks : folded(breaks);
    if (!isInFlow && cursor.column < indent) break;
  }
  return { text, end };
}

/** A scalar in single or double quotes. Its further lines may have any indentation. */
export function quotedScalar(cursor: Cursor): string {
  const start = cursor.offset++;
  const quote = cursor.text[start];
  const ordinary = quote === '"' ? /[^"\\ \t\n\r\u0085\u2028\u2029]*/y : /[^' \t\n\r\u0085\u2028\u2029]*/y;
  let text = '';
  for (;;) {
    if (cursor.isAtMarker() || cursor.at() === '') cursor.fail(`this ${quote} is never closed`, start);
    text += cursor.take(ordinary);
    const char = cursor.at();
    if (isGap(char)) {
      const { blanks, breaks } = takeGap(cursor, 0);
      text += breaks === '' ? blanks : folded(breaks);
      continue;
    }
    cursor.offset++;
    if (char === '\\') text += isBreak(cursor.at()) ? takeGap(cursor, 0).breaks.slice(1) : escaped(cursor);
    else if (char === "'" && cursor.at() === "'") text += cursor.take(/'/y);
    else return text;
  }
}

const escapes: ReadonlyMap<string, string> = new Map(
  [...'0abt\tnvfre "\'\\N_LP'].map((letter, index) => [
    letter,
    '\0\u0007\b\t\t\n\v\f\r\u001b "\'\\\u0085\u00a0\u2028\u2029'.charAt(index),
  ]),
);

/** What follows a backslash. */
function escaped(cursor: Cursor): string {
  const start = cursor.offset - 1;
  const digits = cursor.take(/x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}/y).slice(1);
  const code = Number.parseInt(digits, 16);
  if (code <= 0x10ffff && (code < 0xd800 || code > 0xdfff)) return String.fromCodePoint(code);
  const char = digits === '' ? escapes.get(cursor.at()) : undefined;
  cursor.offset++;
  return char ?? cursor.fail('a backslash that means nothing here: write two, or use single quotes', start);
}

/**
 * A scalar that begins with `|` or `>`.
 * @param outer the indentation of the collection that holds it; -1 without one
 */
export function blockScalar(cursor: Cursor, outer: number): string {
  const [style, ...marks] = cursor.take(/[|>](?:[+-][1-9]?|[1-9][+-]?)?/y);
  cursor.take(/[ \t]*/y);
  if (cursor.at() === '#') cursor.takeLine();
  if (cursor.takeBreak() === '') cursor.fail(`text after ${style}: begin it on the next line, or put all in quotes`);
  const step = marks.find((mark) => mark !== '+' && mark !== '-');
  let indent = step === undefined ? Infinity : Math.max(outer, 0) + Number(step);
  let widest = 0;
  const takeEmptyLines = (): string => {
    for (let breaks = ''; ; breaks += cursor.takeBreak()) {
      while (cursor.column < indent && cursor.at() === ' ') cursor.offset++;
      widest = Math.max(widest, cursor.column);
      if (cursor.column < indent && cursor.at() === '\t') cursor.fail(tabMistake);
      if (!isBreak(cursor.at())) return breaks;
    }
  };
  let emptyLines = takeEmptyLines();
  if (step === undefined) indent = Math.max(widest, outer + 1, 1);
  let text = '';
  let lineEnd = '';
  let wasIndented = false;
  while (cursor.column === indent && cursor.at() !== '') {
    const isIndented = isBlank(cursor.at());
    const folds = style === '>' && !wasIndented && !isIndented;
    text += folds && lineEnd !== '' ? folded(lineEnd + emptyLines) : lineEnd + emptyLines;
    wasIndented = isIndented;
    text += cursor.takeLine();
    lineEnd = cursor.takeBreak();
    emptyLines = takeEmptyLines();
  }
  return marks.includes('-') ? text : text + lineEnd + (marks.includes('+') ? emptyLines : '');
}
