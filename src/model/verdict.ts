/** Results of the checks that kinds do. A message names the object and the field, the cause, and what to do. */
import type { Reason, Verdict } from '../api/index.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import type { Meta } from './meta.ts';
import { keyOf } from './meta.ts';

/** What is wrong: reason and message of a condition. */
export interface Finding {
  readonly reason: Reason;
  readonly message: string;
}

/** A condition's verdict: True with the reason `good`, or False with the finding. */
export function verdict(good: Reason, finding: Finding | undefined, fine = ''): Verdict {
  if (finding) return { status: 'False', ...finding };
  return fine === '' ? trueFor(good) : { status: 'True', reason: good, message: fine };
}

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

/** The first three names of a list, for a message. */
export const firstNames = (names: readonly string[]): string =>
  `${names.slice(0, 3).join(', ')}${names.length > 3 ? ', …' : ''}`;

/** How a message for the namespace `reader` calls an object. A tenant learns no names of other namespaces. */
export const nameFor = (reader: string, kind: string, meta: Meta, name = keyOf(meta)): string =>
  meta.namespace === reader ? `${kind} ${name}` : `a ${kind} of another namespace`;
