/** The demo's output. The terminal gets the progress and one line for each feature, and a file gets every command and check. */
import { appendFileSync, writeFileSync } from 'node:fs';

export class Screen {
  readonly #started = performance.now();
  readonly #file: string;
  readonly #show: (line: string) => void;
  /** The details of the current feature, which the terminal gets only if a check fails. */
  #details: string[] = [];

  /** @param show writes one line to the terminal */
  constructor(file: string, show: (line: string) => void = console.log) {
    this.#file = file;
    this.#show = show;
    writeFileSync(file, '');
  }

  #print(text: string): void {
    this.#details.push(text);
    appendFileSync(this.#file, `${text}\n`);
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

  /** Runs the checks of one feature, and announces the result. Like `check`, it returns the number of failed checks. */
  async feature(name: string, claim: string, check: () => Promise<number>): Promise<number> {
    this.heading(name);
    this.#details = [];
    let failed = 1;
    try {
      failed = await check();
      return failed;
    } finally {
      const details = [...this.#details];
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
