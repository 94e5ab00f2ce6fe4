// Reads the YAML of whole installations. Most of it is the CRDs, which are the same each time and take seconds to parse.
import { parse } from 'yaml';
import type { Manifest } from '../../../operator/install/install.ts';

const parsed = new Map<string, Manifest | null>();

/** The objects of a YAML stream. A document that this process has seen before is not parsed again, so callers must not change them. */
export const manifestsIn = (yaml: string): readonly Manifest[] =>
  yaml.split(/^---$/m).flatMap((text) => {
    if (!parsed.has(text)) parsed.set(text, parse(text));
    return parsed.get(text) ?? [];
  });
