/** A position in the text of one YAML document. */

/** Why kubectl can't read a text. */
export class YamlError extends Error {
  override readonly name = 'YamlError';
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

/** An alias that cannot be resolved, in a text whose syntax is right. */
export class AliasError extends YamlError {}

export const isBlank = (char: string): boolean => char === ' ' || char === '\t';

/** YAML 1.1 has three line breaks more than later versions. */
export const isBreak = (char: string): boolean =>
  char === '\n' || char === '\r' || char === '\u0085' || char === '\u2028' || char === '\u2029';

/** Whether a word ends here. The end of the text is the empty character. */
export const isGap = (char: string): boolean => char === '' || isBlank(char) || isBreak(char);

export class Cursor {
  readonly text: string;
  offset = 0;
  /** Where the present line begins. */
  lineStart = 0;

  constructor(text: string) {
    this.text = text;
    if (text.startsWith('\uFEFF')) this.offset = this.lineStart = 1;
  }

  get column(): number {
    return this.offset - this.lineStart;
  }

  /** The present character, or one after it. */
  at(ahead = 0): string {
    return this.text.charAt(this.offset + ahead);
  }

  /** Whether a line begins here with `---` or `...`. */
  isAtMarker(): boolean {
    const { text, offset } = this;
    return this.column === 0 && (text.startsWith('---', offset) || text.startsWith('...', offset)) && isGap(this.at(3));
  }

  /** Passes what a sticky pattern without line breaks matches here, and returns it. */
  take(pattern: RegExp): string {
    pattern.lastIndex = this.offset;
    const found = pattern.exec(this.text)?.[0] ?? '';
    this.offset += found.length;
    return found;
  }

  takeLine(): string {
    return this.take(/[^\n\r\u0085\u2028\u2029]*/y);
  }

  /** Passes a line break, and returns it as a value has it; empty if there is none. */
  takeBreak(): string {
    const char = this.at();
    if (!isBreak(char)) return '';
    this.offset += char === '\r' && this.at(1) === '\n' ? 2 : 1;
    this.lineStart = this.offset;
    return char === '\u2028' || char === '\u2029' ? char : '\n';
  }

  fail(message: string, offset = this.offset): never {
    throw new YamlError(offset, message);
  }
}
