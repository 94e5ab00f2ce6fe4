/** Results of the checks that kinds do. A message names the object and the field, the cause, and what to do. */
import type { ConditionType, KindName, Reason, Verdict } from '../api/index.ts';
import { reasonEntry } from '../api/reason-lookup.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import { keyOf, type Meta } from './meta.ts';

/** `Subnet/web` or `Service/shop/db`. */
export type ObjectId = `${KindName | 'Node' | 'Pod' | 'Service'}/${string}`;

/** What a check has found. Code decides by the reason and its entry in src/api/reasons.ts; the message is only for people. */
export interface Finding {
  readonly reason: Reason;
  readonly message: string;
  /** The other objects that it is about. An object that is missing or refuses comes first. */
  readonly refs?: readonly ObjectId[];
  /** The text in the spec that is at fault, unless that is a name from `refs`. `subnetes lint` points at its line. */
  readonly value?: string | undefined;
}

/** A condition's verdict: True with the reason `good`, or False with the finding. */
export function verdict(good: Reason, finding: Finding | undefined, fine = ''): Verdict {
  if (finding) return { status: 'False', ...finding };
  return fine === '' ? trueFor(good) : { status: 'True', reason: good, message: fine };
}

/**
 * One condition from the findings of independent checks. The table of reasons says which findings belong to it, and which of them are faults.
 * The fault with the lowest rank decides alone. Without a fault the condition is True, and has the messages of all its findings.
 */
export function verdictFrom(type: ConditionType, findings: readonly Finding[]): Verdict {
  // A reason from a program of a later release counts as a fault of Ready.
  const own = findings.filter(({ reason }) => (reasonEntry(reason)?.type ?? 'Ready') === type);
  const statusOf = ({ reason }: Finding) => reasonEntry(reason)?.status ?? 'False';
  const rankOf = ({ reason }: Finding) => reasonEntry(reason)?.rank ?? Number.MAX_SAFE_INTEGER;
  const ranked = own.toSorted((a, b) => rankOf(a) - rankOf(b));
  const fault = ranked.find((finding) => statusOf(finding) !== 'True');
  if (fault) return { status: statusOf(fault), ...fault };
  return verdict(ranked[0]?.reason ?? type, undefined, withoutRepeats(own.map(({ message }) => message)).join(' '));
}

/** Leaves out each text that a longer one contains. A finding that was recalled from the status has the whole earlier message. */
const withoutRepeats = (texts: readonly string[]): readonly string[] =>
  texts.filter((text) => !texts.some((other) => other !== text && other.includes(text)));

/** A finding that only adds a sentence to a condition Ready that is True. */
export const remark = (message: string): Finding => ({ reason: 'Ready', message });

const trueVerdicts = new Map<Reason, Verdict>();

/** True, and nothing to say: one object for all, because most objects have some. */
export const trueFor = (reason: Reason): Verdict =>
  getOrCreate(trueVerdicts, reason, () => ({ status: 'True', reason, message: '' }));

/** The finding of every kind while there is no NetworkConfig. */
export const noNetworkConfig: Finding = {
  reason: 'NoNetworkConfig',
  message:
    'There is no NetworkConfig "default", which holds the settings of this installation. Create it: kubectl apply -f - <<< \'{"apiVersion":"subnetes.io/v1alpha1","kind":"NetworkConfig","metadata":{"name":"default"}}\'',
};

/** The same for a tenant, who may not create it. */
export const notInstalled: Finding = {
  reason: 'NoNetworkConfig',
  message:
    'There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.',
};

/** The first three names of a list, for a message. */
export const firstNames = (names: readonly string[]): string =>
  `${names.slice(0, 3).join(', ')}${names.length > 3 ? ', …' : ''}`;

/** How a message for the namespace `reader` calls an object. A tenant learns no names of other namespaces. */
export const nameFor = (reader: string, kind: string, meta: Meta, name = keyOf(meta)): string =>
  meta.namespace === reader ? `${kind} ${name}` : `a ${kind} of another namespace`;
