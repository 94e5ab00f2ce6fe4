/** One Inspection that asks for flows: writes them into its status batch by batch, and deletes it when nobody reads any more. */
import { type Inspection, type InspectionFlowsStatus, kinds } from '../../../src/api/index.ts';
import { viewOf } from '../../../src/flows/filter.ts';
import { KubeError } from '../../../src/kube/index.ts';
import { type Flow, readerLifetimeMs, renewalAnnotation } from '../../../src/model/flows/flow.ts';
import { mostInBatch, pack } from '../../../src/model/flows/sightings.ts';
import type { Finding } from '../../../src/model/verdict.ts';
import { answeredStatus } from '../inspections/inspections.ts';
import type { StageContext } from '../stage.ts';
import { mostInHistory } from './history.ts';

/** Characters of one batch at most. */
const MOST_TEXT = 500_000;

/** Milliseconds before the next write after one has failed. */
const RETRY_MS = 2000;

/** One reader. */
export class Reader {
  readonly question: Inspection;
  readonly refusal: Finding | undefined;
  readonly #context: StageContext;
  readonly #view: (flow: Flow) => Flow | undefined;
  readonly #queue: Flow[] = [];
  /** Flows that were written or left out. */
  #total: number;
  #interruptions: number;
  #begin: Pick<InspectionFlowsStatus, 'since' | 'silent'> | undefined;
  #isAnswered = false;
  #hasNews = true;
  #busyUntil = 0;
  #renewal: string | undefined;
  #renewedAt = performance.now();

  constructor(context: StageContext, question: Inspection, refusal: Finding | undefined) {
    this.#context = context;
    this.question = question;
    this.refusal = refusal;
    this.#view = viewOf(context.store.world, question.metadata.namespace ?? '', question.spec.flows ?? {});
    // An earlier leader may have begun.
    const { total = 0, since, silent = [], interruptions = 0 } = question.status?.flows ?? {};
    this.#total = total;
    this.#begin = since === undefined ? undefined : { since, silent };
    this.#interruptions = interruptions;
    this.interrupt();
  }

  /** Whether the reader was told since when it has flows. */
  get hasBegun(): boolean {
    return this.#begin !== undefined;
  }

  /** Whether it gets new flows. */
  get follows(): boolean {
    return !this.refusal && this.question.spec.flows?.follow === true;
  }

  /** Takes a later version of the object. */
  changed({ metadata }: Inspection): void {
    const renewal = metadata.annotations?.[renewalAnnotation];
    if (renewal !== this.#renewal) [this.#renewal, this.#renewedAt] = [renewal, performance.now()];
  }

  begin(since: number, silent: readonly string[]): void {
    this.#begin = { since: new Date(since).toISOString(), silent: silent.slice(0, 64) };
    this.#hasNews = true;
  }

  /** Tells a reader that has begun that connections may have gone unseen. */
  interrupt(): void {
    if (!this.hasBegun || !this.follows) return;
    this.#interruptions++;
    this.#hasNews = true;
  }

  /** Queues those that the reader wants and may see. */
  add(flows: readonly Flow[], leftOut: number): void {
    const before = this.#total;
    this.#total += leftOut;
    for (const flow of flows) {
      const shown = this.#isEarly(flow) ? undefined : this.#view(flow);
      if (shown && this.#queue.length < mostInHistory) this.#queue.push(shown);
      else if (shown) this.#total++;
    }
    this.#hasNews ||= this.#total > before;
  }

  /** Makes the next call to the API server, if one is due and none is under way. */
  async flush(): Promise<void> {
    const isOver = performance.now() - this.#renewedAt > readerLifetimeMs;
    if (performance.now() < this.#busyUntil || !(isOver || this.#hasNews || this.#queue.length > 0)) return;
    const { client, log } = this.#context;
    const { name, namespace, uid } = this.question.metadata;
    this.#busyUntil = Number.POSITIVE_INFINITY;
    try {
      if (isOver) await client.delete(kinds.Inspection, { name, namespace }, { preconditions: { uid } });
      else {
        const patch = { metadata: { uid }, status: this.#nextStatus() };
        await client.patch(kinds.Inspection, { name, namespace }, patch, { subresource: 'status' });
        this.#isAnswered = true;
      }
      this.#busyUntil = 0;
    } catch (error) {
      if (!(error instanceof KubeError && error.notFound)) log.warn('cannot write flows', { namespace, name, error });
      // The next total counts the lost ones as left out.
      this.#hasNews = true;
      this.#busyUntil = performance.now() + RETRY_MS;
    }
  }

  /** Nodes begin to report one after the other. Until all do, a connection that only its sender has seen says nothing about the receiver. */
  #isEarly({ unconfirmed, time }: Flow): boolean {
    const since = this.#begin?.since;
    return unconfirmed === true && (since === undefined || Date.parse(time) < Date.parse(since));
  }

  #nextStatus(): object {
    this.#hasNews = false;
    if (this.refusal) return answeredStatus(this.question, this.refusal);
    let count = Math.min(this.#queue.length, mostInBatch);
    let batch = pack(this.#queue.slice(0, count));
    // Pods may have very many labels.
    while (batch.length > MOST_TEXT) {
      count >>= 1;
      batch = pack(this.#queue.slice(0, count));
    }
    this.#total += this.#queue.splice(0, Math.max(count, 1)).length;
    const complete = !this.follows && this.#queue.length === 0;
    const flows = { ...this.#begin, interruptions: this.#interruptions, total: this.#total, batch, complete };
    return this.#isAnswered ? { flows } : answeredStatus(this.question, { flows });
  }
}
