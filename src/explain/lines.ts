/** The forms of the lines that the command line prints. */

/** How a line of progress ends up. */
export type Level = 'ok' | 'note' | 'warning' | 'error';

const marks = { ok: '✔', note: 'note:', warning: '!', error: '✘' } as const;

/** A text with its mark in front; further lines are indented. */
export function marked(level: Level, text: string): string {
  return `${marks[level]} ${text.replaceAll('\n', '\n  ')}`;
}

/** A table whose columns are aligned. */
export function columns(lines: readonly (readonly string[])[]): string {
  const widths = lines[0]!.map((_, column) => Math.max(...lines.map((line) => line[column]!.length)));
  return lines
    .map((line) =>
      line
        .map((cell, column) => cell.padEnd(widths[column]!))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

const cells = 20;

/** For example `██▏░░ 214 of 65533`. */
export function usageBar(used: number, total: string): string {
  const share = Number(total) === 0 ? 1 : used / Number(total);
  const full = Math.min(cells, Math.ceil(share * cells));
  return `${'█'.repeat(full)}${'░'.repeat(cells - full)} ${used} of ${total.length > 12 ? `10^${total.length - 1}` : total}`;
}
