/** The pieces of Markdown that the generated references share. */

export const code = (text: string): string => `\`${text}\``;

/** Plain text, with the characters escaped that Markdown would interpret. */
export const plain = (text: string): string => text.replaceAll(/[\\<*[$]/g, '\\$&');

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

export const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text.trim()}\n\`\`\``;
