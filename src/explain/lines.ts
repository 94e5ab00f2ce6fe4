/** The forms of the lines that the command line prints. */

/** How a line of progress ends up. */
export type Level = 'ok' | 'note' | 'warning' | 'error';

const marks = { ok: '✔', note: 'note:', warning: '!', error: '✘' } as const;

/** A text with its mark in front; further lines are indented. */
export function marked(level: Level, text: string): string {
  return `${marks[level]} ${text.replaceAll('\n', '\n  ')}`;
}
