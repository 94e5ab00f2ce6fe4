/** Spreads names over places, so that a name keeps its place when others come and go. */
import { createHash } from 'node:crypto';

/** The place of a name, from 0 to `count` - 1. */
export const placeAmong = (count: number, name: string): number =>
  count === 1 ? 0 : createHash('sha256').update(name).digest().readUInt32BE() % count;
