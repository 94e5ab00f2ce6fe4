/** Questions to the table of reasons. They take any text, because a condition may come from another release. */
import type { Condition } from './generated/types.ts';
import { type Reason, type ReasonEntry, reasonEntries } from './reasons.ts';

type KnownEntry = ReasonEntry & { readonly reason: Reason };
type Trait = NonNullable<ReasonEntry['traits']>[number];

const entries: ReadonlyMap<string, KnownEntry> = new Map(reasonEntries.map((entry) => [entry.reason, entry]));

/** The entry of a reason; `undefined` if this release does not know it. */
export const reasonEntry = (reason: string): KnownEntry | undefined => entries.get(reason);

/** Whether the table gives a reason this trait. */
export const hasTrait = (reason: string | undefined, trait: Trait): boolean =>
  entries.get(reason ?? '')?.traits?.includes(trait) === true;

/** Whether the state lasts until a person acts. */
export const isEndedByPerson = (reason: string): boolean => entries.get(reason)?.endedBy === 'person';

/** In this order: a user must act; it ends by itself; no program reports a status; it works, but not for long. */
export type Severity = 'broken' | 'settling' | 'unknown' | 'risk';

/** How bad a condition is; `undefined` if all is well. */
export function severityOf({ status, reason }: Pick<Condition, 'status' | 'reason'>): Severity | undefined {
  if (status === 'True') return entries.get(reason)?.severity;
  if (status === 'Unknown') return 'unknown';
  return isEndedByPerson(reason) ? 'broken' : 'settling';
}
