// What a test put up with. Each may be the first sign of a fault, so the runner prints them all, and counts most as failures.
import { appendFileSync } from 'node:fs';

/** Kinds of such events, as the summary names them. */
export type Tolerance =
  | 'lost packets on a new path'
  | 'lost Lease, caused by the test'
  | 'known crash of a packaged version'
  | 'lost Lease'
  | 'repeated attempt'
  | 'close to its deadline';

/** Whether such an event fails its test unless the whole machine stood still at the time. */
export const isFault = (kind: Tolerance): boolean =>
  kind === 'lost Lease' || kind === 'repeated attempt' || kind === 'close to its deadline';

/** Records one. Without the runner it is printed at once. */
export function tolerate(kind: Tolerance, detail: string): void {
  const file = process.env.SUBNETES_EVENTS;
  if (file) appendFileSync(file, `${JSON.stringify({ type: 'tolerated', kind, detail, time: Date.now() })}\n`);
  else console.log(`      tolerated: ${kind}: ${detail}`);
}
