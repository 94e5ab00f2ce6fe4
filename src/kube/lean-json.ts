/** Parses an object of the API server without its `managedFields`. They are half of an IP, and slow to parse because their keys are unique. */

/** Within a text the quotes would be escaped, so this is a key. */
const BEGINNING = ',"managedFields":[{';
/** The entries hold no lists. */
const END = '}]';

/** As `JSON.parse`, but the result usually lacks the first `managedFields`. @throws SyntaxError */
export function parseLean(text: string): unknown {
  const from = text.indexOf(BEGINNING);
  const to = from < 0 ? -1 : text.indexOf(END, from);
  if (to < 0) return JSON.parse(text);
  try {
    return JSON.parse(text.slice(0, from) + text.slice(to + END.length));
  } catch {
    // The cut was within a text. That always leaves a quote without its partner.
    return JSON.parse(text);
  }
}
