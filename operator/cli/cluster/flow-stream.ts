/** A stream of the flows that the controller writes into an Inspection. */
import { type InspectionStatus, kinds } from '../../../src/api/index.ts';
import { KubeError, type KubeObject, Reflector } from '../../../src/kube/index.ts';
import {
  type Flow,
  type FlowEvent,
  type FlowFilter,
  readerLifetimeMs,
  renewalAnnotation,
} from '../../../src/model/flows/flow.ts';
import { unpack } from '../../../src/model/flows/sightings.ts';
import { UsageError } from '../errors.ts';
import type { Api } from './api.ts';
import { noAnswer, patience, pose } from './inspection.ts';

/** Which flows are wanted. */
export interface FlowRequest {
  readonly filter: FlowFilter;
  /** Begin with the history of so many seconds. */
  readonly sinceSeconds?: number | undefined;
  /** Whether new flows are wanted. */
  readonly follow: boolean;
}

interface Asked extends KubeObject {
  readonly status?: InspectionStatus;
}

/** Batches that wait for a slow consumer. Of more, the oldest are left out. */
const MOST_WAITING = 200;

/**
 * The flows, until the signal aborts or, without `follow`, until the history is complete. Without a namespace in the filter it is for admins.
 * @throws UsageError with the reason when there are none to be had
 */
export async function* watchFlows(api: Api, request: FlowRequest, signal: AbortSignal): AsyncGenerator<FlowEvent> {
  const { filter, sinceSeconds, follow } = request;
  const flows = { ...filter, ...(follow ? { follow } : {}), ...(sinceSeconds === undefined ? {} : { sinceSeconds }) };
  const { name, namespace } = (await pose(api, filter.namespace, { flows }).catch(explainRefusal)).metadata;
  const waiting: InspectionStatus[] = [];
  let failure: unknown;
  let wake = (): void => {};
  const fail = (error: unknown): void => {
    failure ??= error;
    wake();
  };
  const silence = setTimeout(() => fail(new UsageError(noAnswer)), patience.last);
  const deleted = new UsageError(
    `Inspection ${namespace}/${name} was deleted, so the watch has ended: run the command again`,
  );
  const reflector = new Reflector<Asked>(api.client, kinds.Inspection, {
    namespace,
    fieldSelector: `metadata.name=${name}`,
    onError: fail,
    onEvent(event) {
      if (event.type !== 'put') return fail(deleted);
      const { status } = event.object;
      if (status?.observedGeneration === undefined) return;
      clearTimeout(silence);
      if (waiting.push(status) > MOST_WAITING) waiting.shift();
      wake();
    },
  });
  const renewals = setInterval(() => {
    const patch = { metadata: { annotations: { [renewalAnnotation]: new Date().toISOString() } } };
    api.client.patch(kinds.Inspection, { name, namespace }, patch).catch((error: unknown) => {
      // The next renewal may succeed in time.
      if (error instanceof KubeError && [401, 403, 404].includes(error.status)) fail(error.notFound ? deleted : error);
    });
  }, readerLifetimeMs / 4);
  const aborted = () => wake();
  signal.addEventListener('abort', aborted);
  reflector.start();
  try {
    const read = statusReader();
    while (!signal.aborted) {
      const status = waiting.shift();
      if (status) yield* read(status);
      else if (failure !== undefined) throw failure;
      else await new Promise<void>((resolve) => (wake = resolve));
      if (status?.flows?.complete) return;
    }
  } finally {
    signal.removeEventListener('abort', aborted);
    clearTimeout(silence);
    clearInterval(renewals);
    await reflector.stop();
    // Else the controller deletes it within a minute.
    await api.client
      .delete(kinds.Inspection, { name, namespace }, { signal: AbortSignal.timeout(5000) })
      .catch(() => {});
  }
}

/** A function that returns what is new in each status. The total also counts what is in no batch that arrived. */
export function statusReader(): (status: InspectionStatus) => readonly FlowEvent[] {
  let [counted, interrupted, hasBegun] = [0, 0, false];
  return ({ conditions, flows }) => {
    const ready = conditions?.find(({ type }) => type === 'Ready');
    if (ready?.status !== 'True' || !flows) throw new UsageError(ready?.message || 'the controller gave no answer');
    const { since, silent = [], total = 0, interruptions = 0, batch } = flows;
    const events: FlowEvent[] = since === undefined || hasBegun ? [] : [{ type: 'watching', since, silent }];
    hasBegun ||= since !== undefined;
    if (interruptions > interrupted) events.push({ type: 'interrupted' });
    interrupted = interruptions;
    if (total <= counted) return events;
    const news = unpack(batch, 256_000_000) as readonly Flow[];
    const count = total - counted - news.length;
    counted = total;
    if (count > 0) events.push({ type: 'leftOut', count });
    return [...events, ...news.map((flow): FlowEvent => ({ type: flow.wasOpen ? 'open' : 'flow', flow }))];
  };
}

/** An older definition of the kind does not have the field, and then refuses the spec as a whole for lack of a question. */
function explainRefusal(error: unknown): never {
  if (error instanceof KubeError && error.causes.some(({ field }) => field === 'spec'))
    throw new UsageError('the Subnetes in this cluster is too old to show flows: upgrade it with "subnetes install"');
  throw error;
}
