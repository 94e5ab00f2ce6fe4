/** Corrects values in the text of a manifest where there is one way to write what was meant: `10.1.0.5/24` becomes `10.1.0.0/24`. */
import { violations } from '../api/index.ts';
import { canonicalAddress, canonicalCidr } from '../net/loose.ts';
import { ownKind } from './complete.ts';
import { type ManifestDocument, type ManifestObject, stepsOf } from './documents.ts';

/** One correction of a text. */
export interface Correction {
  readonly field: string;
  readonly before: string;
  readonly after: string;
  readonly start: number;
  readonly end: number;
}

/** The corrections for one document: only those after which the field is valid. */
export function corrections({ object, scalar }: ManifestDocument): readonly Correction[] {
  const kind = ownKind(object);
  if (kind === undefined) return [];
  const wrong = violations(kind, object).flatMap(({ path: field }) => {
    const written = scalar(field);
    if (written === undefined || typeof written.value === 'object') return [];
    const { start, end } = written;
    const before = String(written.value);
    return [{ texts: spellings(before).filter((text) => text !== before), field, before, start, end }];
  });
  const found = new Map<string, Correction>();
  // Each turn tries one spelling of every field, because a check costs as much as the object is large.
  for (let turn = 0; ; turn++) {
    const tried = wrong.flatMap(({ texts, ...value }): readonly Correction[] => {
      const after = texts[turn];
      return after === undefined || found.has(value.field) ? [] : [{ ...value, after }];
    });
    if (tried.length === 0) return [...found.values()];
    const changed = withValues(object, [...found.values(), ...tried]);
    const broken = new Set(violations(kind, changed).map(({ path }) => path));
    for (const each of tried) if (!broken.has(each.field)) found.set(each.field, each);
  }
}

/** A text with its corrections, each value in quotes where YAML needs them. */
export function corrected(text: string, all: readonly Correction[]): string {
  let result = text;
  for (const { start, end, after } of [...all].sort((a, b) => b.start - a.start))
    result = result.slice(0, start) + (/^[\w./-]+$/.test(after) ? after : `"${after}"`) + result.slice(end);
  return result;
}

/** What a person may have meant. */
function spellings(text: string): readonly string[] {
  const trimmed = text.trim();
  const mac = /^(?:[0-9a-f]{2}[-:.]?){6}$/i.test(trimmed)
    ? trimmed.replace(/[-:.]/g, '').match(/../g)!.join(':')
    : trimmed;
  return [
    canonicalCidr(trimmed),
    canonicalAddress(trimmed),
    mac.toLowerCase(),
    ...rates(trimmed),
    trimmed,
    trimmed.toLowerCase(),
  ];
}

/** `10 Mbit/s` and `10 mbps` are 10M; `10 MB/s` counts bytes and is 80M. */
function rates(text: string): readonly string[] {
  const [, amount, letter = '', unit = ''] = /^(\d+)\s*([kmg])((?:b|bits?)?(?:ps|\/s)?)$/i.exec(text) ?? [];
  if (amount === undefined) return [];
  const bits = /^B(?:ps|\/s)?$/.test(unit) ? 8 * Number(amount) : amount;
  return [`${bits}${letter === 'k' || letter === 'K' ? 'k' : letter.toUpperCase()}`];
}

/** An object with its corrections. */
function withValues(object: ManifestObject, all: readonly Correction[]): unknown {
  const changed = structuredClone(object) as unknown as Record<string, unknown>;
  for (const { field, after } of all) {
    let current = changed;
    let key = '';
    for (const step of stepsOf(field)) {
      // The key of a label may have dots.
      if (Object.hasOwn(current, key) && typeof current[key] === 'object')
        [current, key] = [current[key] as typeof changed, ''];
      key = key === '' ? String(step) : `${key}.${step}`;
    }
    current[key] = after;
  }
  return changed;
}
