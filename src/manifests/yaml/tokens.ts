/**
 * The tokens of a YAML document, by the rules of kubectl's parser. It follows YAML 1.1 loosely: indentation does not count between brackets or
 * quotes, for example. Libraries for JavaScript follow YAML 1.2 strictly, so they refuse manifests that work and accept some that do not.
 */
import { Cursor, isGap } from './cursor.ts';
import { blockScalar, plainScalar, quotedScalar, tabMistake } from './scalars.ts';

/** `map`, `list` and `outdent` stand for indentation, `?` also for the beginning of any key, `text` for a scalar that is not plain. */
export type TokenType =
  | ('[' | ']' | '{' | '}' | ',' | '-' | '?' | ':' | '*' | '&' | '!')
  | ('map' | 'list' | 'outdent' | 'plain' | 'text' | '---' | '...' | 'end');

export interface Token {
  readonly type: TokenType;
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** A token that is a key if a colon follows on its line. */
interface Candidate {
  /** How many tokens precede it. */
  readonly index: number;
  readonly offset: number;
  readonly lineStart: number;
  /** It stands where its map has keys, so it can be nothing else. */
  readonly isNeeded: boolean;
}

const longestKey = 1024;
/** Each level costs the reader, and all who follow it, a call. */
export const deepest = 200;
export const depthMistake = `more than ${deepest} levels of nesting`;

export class Tokens {
  readonly #cursor: Cursor;
  readonly #queue: Token[] = [];
  #taken = 0;
  /** The columns of the open maps and lists. */
  readonly #indents: number[] = [];
  /** One for the document, and one for each open bracket. */
  readonly #candidates: (Candidate | undefined)[] = [undefined];
  #mayBeKey = true;

  constructor(text: string) {
    this.#cursor = new Cursor(text);
  }

  /** The next token. @throws YamlError */
  peek(): Token {
    while (this.#queue.length === 0 || this.#candidates.some(this.#mayBecomeKey)) this.#scan();
    return this.#queue[0]!;
  }

  take(): Token {
    this.peek();
    this.#taken++;
    return this.#queue.shift()!;
  }

  readonly #mayBecomeKey = (candidate: Candidate | undefined): boolean =>
    candidate?.index === this.#taken && this.#isNear(candidate);

  #isNear(candidate: Candidate): boolean {
    const { lineStart, offset } = this.#cursor;
    if (candidate.lineStart === lineStart && offset <= candidate.offset + longestKey) return true;
    if (candidate.isNeeded) this.#missColon(candidate);
    return false;
  }

  #missColon({ offset }: Candidate): never {
    return this.#cursor.fail('a key needs a colon and a space after it; any other line needs more indentation', offset);
  }

  get #isInFlow(): boolean {
    return this.#candidates.length > 1;
  }

  get #indent(): number {
    return this.#indents.at(-1) ?? -1;
  }

  #scan(): void {
    const cursor = this.#cursor;
    do {
      cursor.take(this.#isInFlow || !this.#mayBeKey ? /[ \t]*/y : / */y);
      if (cursor.at() === '#') cursor.takeLine();
    } while (this.#passBreak());
    const char = cursor.at();
    const isEnd = char === '' || cursor.isAtMarker();
    while (!this.#isInFlow && this.#indent > (isEnd ? -1 : cursor.column)) {
      this.#indents.pop();
      this.#add('outdent', 0);
    }
    const isAlone = isGap(cursor.at(1));
    if (isEnd) this.#scanEnd(char);
    else if ('[]{},'.includes(char)) this.#scanBracket(char as TokenType);
    else if (char === ':' && (isAlone || this.#isInFlow)) this.#scanColon();
    else if ((char === '-' && isAlone) || (char === '?' && (isAlone || this.#isInFlow))) this.#scanEntry(char);
    else if ((char === '|' || char === '>') && !this.#isInFlow) this.#scanBlock();
    else this.#scanWord(char);
  }

  #passBreak(): boolean {
    if (this.#cursor.takeBreak() === '') return false;
    if (!this.#isInFlow) this.#mayBeKey = true;
    return true;
  }

  #add(type: TokenType, length: number): void {
    const start = this.#cursor.offset;
    this.#cursor.offset += length;
    this.#queue.push({ type, start, end: start + length, text: '' });
  }

  /** Ends the wait for a colon at this level of brackets. */
  #forget(): void {
    const candidate = this.#candidates.pop();
    if (candidate?.isNeeded) this.#missColon(candidate);
    this.#candidates.push(undefined);
  }

  /** Notes that the next token may be a key. */
  #consider(): void {
    if (!this.#mayBeKey) return;
    this.#forget();
    const { offset, lineStart, column } = this.#cursor;
    const isNeeded = !this.#isInFlow && column === this.#indent;
    this.#candidates.splice(-1, 1, { index: this.#taken + this.#queue.length, offset, lineStart, isNeeded });
  }

  /** Begins a map or a list, if a column is right of the present indentation. */
  #indentTo(column: number): boolean {
    if (this.#isInFlow || column <= this.#indent) return false;
    this.#indents.push(column);
    return true;
  }

  #scanEnd(char: string): void {
    this.#forget();
    this.#candidates.fill(undefined);
    this.#mayBeKey = false;
    if (char === '') this.#add('end', 0);
    else this.#add(char === '-' ? '---' : '...', 3);
  }

  #scanBracket(char: TokenType): void {
    if (char === '[' || char === '{') {
      this.#consider();
      if (this.#candidates.push(undefined) > deepest) this.#cursor.fail(depthMistake);
    } else {
      this.#forget();
      if (char !== ',' && this.#isInFlow) this.#candidates.pop();
    }
    this.#mayBeKey = char !== ']' && char !== '}';
    this.#add(char, 1);
  }

  #scanEntry(char: '-' | '?'): void {
    if (!this.#isInFlow && !this.#mayBeKey)
      this.#cursor.fail(`${char} can't stand here: begin a new line with it, or put the value in quotes`);
    if (this.#indentTo(this.#cursor.column)) this.#add(char === '-' ? 'list' : 'map', 0);
    this.#forget();
    this.#mayBeKey = char === '-' || !this.#isInFlow;
    this.#add(char, 1);
  }

  #scanColon(): void {
    const candidate = this.#candidates.at(-1);
    if (candidate && this.#isNear(candidate)) {
      const { index, offset, lineStart } = candidate;
      const types: readonly TokenType[] = this.#indentTo(offset - lineStart) ? ['map', '?'] : ['?'];
      this.#queue.splice(
        index - this.#taken,
        0,
        ...types.map((type) => ({ type, start: offset, end: offset, text: '' })),
      );
      this.#candidates.splice(-1, 1, undefined);
      this.#mayBeKey = false;
    } else {
      if (!this.#isInFlow && !this.#mayBeKey)
        this.#cursor.fail('a colon within a value: correct the indentation, or put the value in quotes');
      if (this.#indentTo(this.#cursor.column)) this.#add('map', 0);
      this.#mayBeKey = !this.#isInFlow;
    }
    this.#add(':', 1);
  }

  #scanBlock(): void {
    this.#forget();
    this.#mayBeKey = true;
    const start = this.#cursor.offset;
    const text = blockScalar(this.#cursor, this.#indent);
    this.#queue.push({ type: 'text', start, end: this.#cursor.offset, text });
  }

  /** A scalar, or a name that goes with one. */
  #scanWord(char: string): void {
    const cursor = this.#cursor;
    const start = cursor.offset;
    if (char === '\t') cursor.fail(tabMistake);
    if ('|>%@`'.includes(char)) cursor.fail(`no value can begin with ${char}: put it in quotes`);
    this.#consider();
    this.#mayBeKey = false;
    if (char === '"' || char === "'") {
      const text = quotedScalar(cursor);
      this.#queue.push({ type: 'text', start, text, end: cursor.offset });
    } else if (char === '*' || char === '&' || char === '!') {
      const text = cursor.take(char === '!' ? tag : /.[\w-]+/y);
      if (text === '' || !(isGap(cursor.at()) || (char !== '!' && '?:,]}%@`'.includes(cursor.at()))))
        cursor.fail(`no value can begin with ${char}: put it in quotes`, start);
      this.#queue.push({ type: char, start, end: cursor.offset, text: char === '!' ? text : text.slice(1) });
    } else {
      const { text, end } = plainScalar(cursor, this.#indent + 1, this.#isInFlow);
      this.#queue.push({ type: 'plain', start, end, text });
      this.#mayBeKey = cursor.lineStart >= end;
    }
  }
}

const tagLetter = String.raw`(?:[\w;/?:@&=+$,.!~*'()[\]-]|%[\da-fA-F]{2})`;
/** `!<uri>`, `!!name`, `!name` or `!`. A handle such as `!a!name` needs a directive, and kubectl separates those from their document. */
const tag = new RegExp(`!<${tagLetter}+>|!!${tagLetter}+|!(?![\\w-]*!)${tagLetter}*`, 'y');
