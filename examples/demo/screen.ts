/** The demo's output. The terminal gets the progress and one line for each feature, and a file gets every command and check. */
import { appendFileSync, writeFileSync } from 'node:fs';

export class Screen {
  readonly #print: (text: string) => void;
  readonly #show: (line: string) => void;
  readonly #started: number;

  private constructor(print: (text: string) => void, show: (line: string) => void, started: number) {
    this.#print = print;
    this.#show = show;
    this.#started = started;
  }

  static withLog(file: string): Screen {
    writeFileSync(file, '');
    return new Screen((text) => appendFileSync(file, `${text}\n`), console.log, performance.now());
  }

  #timed(text: string): string {
    return `${this.seconds.toFixed(1).padStart(6)} s  ${text}`;
  }

  /** Writes to both the terminal and the file. */
  announce(text: string): void {
    this.#print(text);
    this.#show(text);
  }

  /** Announces a step, with the time since the start. */
  readonly progress = (text: string): void => this.announce(this.#timed(text));

  /**
   * Runs the checks of one feature, and announces the result. Like `check`, it returns the number of failed checks.
   * Features run side by side, so each writes to a screen of its own. The terminal gets these details only if a check fails.
   */
  async feature(name: string, claim: string, check: (screen: Screen) => Promise<number>): Promise<number> {
    const details: string[] = [];
    let failed = 1;
    try {
      failed = await check(new Screen((text) => details.push(text), this.#show, this.#started));
      return failed;
    } finally {
      this.heading(name);
      for (const text of details) this.#print(text);
      this.progress(failed === 0 ? `✓ ${name.padEnd(22)}${claim}` : `✗ ${name} failed:`);
      if (failed > 0) for (const text of details) this.#show(text);
    }
  }

  /** Seconds since the start. */
  get seconds(): number {
    return (performance.now() - this.#started) / 1000;
  }

  /** A step that begins or was done now. */
  readonly step = (text: string): void => {
    this.#print(this.#timed(text));
  };

  /** A heading between two parts of the story. */
  heading(text: string): void {
    this.#print(`\n── ${text} ${'─'.repeat(Math.max(0, 96 - text.length))}`);
  }

  /** A command as one would type it, and what it printed. */
  command(line: string, output = ''): void {
    this.#print(`$ ${line}`);
    const text = output.trimEnd();
    if (text !== '') this.text(text);
  }

  /** Text as it is. */
  text(text: string): void {
    this.#print(text);
  }

  /** One row of a table: cells padded to `widths`, the last one as it is. */
  row(cells: readonly string[], widths: readonly number[]): void {
    this.#print(
      cells
        .map((cell, index) => cell.padEnd(widths[index] ?? 0))
        .join('  ')
        .trimEnd(),
    );
  }
}
