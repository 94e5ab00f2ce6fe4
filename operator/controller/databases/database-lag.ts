/**
 * How long a change of OVN_Northbound takes to arrive: at ovn-northd, and at the last node. The controller raises `nb_cfg` in
 * NB_Global; ovn-northd repeats the number in `sb_cfg`, and the number of the slowest node in `hv_cfg`.
 */
import { databaseLagAnnotation } from '../../../src/api/group.ts';
import type { OvsdbClient } from '../../../src/ovsdb/index.ts';

/** Milliseconds: of the last change that was measured, or for how long one has been on its way if that is more. */
export interface DatabaseLag {
  readonly northd?: number;
  readonly nodes?: number;
  /** Who has not applied a change for so long that something is wrong there. */
  readonly stuck?: 'northd' | 'nodes';
}

/** No cluster is so large that a change takes longer. */
const stuckMs = 30_000;

/** Measures one change after the other. */
export class LagMeter {
  #raised = 0;
  #raisedAt = 0;
  readonly #northd = new Answers();
  readonly #nodes = new Answers();

  /** Takes in the counters that the database shows now. @param now milliseconds of any steady clock */
  note(raised: number, northd: number, nodes: number, now: number): void {
    if (raised !== this.#raised) [this.#raised, this.#raisedAt] = [raised, now];
    this.#northd.note(raised, this.#raisedAt, northd, now);
    this.#nodes.note(raised, this.#raisedAt, nodes, now);
  }

  /** What is known; a number is missing before its first change. */
  read(now: number): DatabaseLag {
    const [northd, nodes] = [this.#northd.lag(now), this.#nodes.lag(now)];
    const stuck =
      this.#northd.waited(now) > stuckMs ? 'northd' : this.#nodes.waited(now) > stuckMs ? 'nodes' : undefined;
    return {
      ...(northd === undefined ? {} : { northd }),
      ...(nodes === undefined ? {} : { nodes }),
      ...(stuck === undefined ? {} : { stuck }),
    };
  }
}

/** The answers of one counter. */
class Answers {
  /** The change that is being measured, and its time. */
  #awaited: { readonly number: number; readonly since: number } | undefined;
  #last: number | undefined;

  note(raised: number, raisedAt: number, repeated: number, now: number): void {
    if (this.#awaited !== undefined && repeated >= this.#awaited.number) {
      this.#last = now - this.#awaited.since;
      this.#awaited = undefined;
    }
    if (repeated < raised) this.#awaited ??= { number: raised, since: raisedAt };
  }

  /** For how long the present answer is awaited. */
  waited(now: number): number {
    return this.#awaited === undefined ? 0 : now - this.#awaited.since;
  }

  lag(now: number): number | undefined {
    if (this.#last === undefined && this.#awaited === undefined) return undefined;
    return Math.round(Math.max(this.#last ?? 0, this.waited(now)));
  }
}

/** Follows a database. Returns the annotation that says its lag. */
export function followLag(database: OvsdbClient): () => Readonly<Record<string, string>> {
  const meter = new LagMeter();
  database.replica.on('changes', (changes) => {
    for (const { table, kind, row } of changes)
      if (table === 'NB_Global' && kind !== 'delete')
        meter.note(Number(row.nb_cfg), Number(row.sb_cfg), Number(row.hv_cfg), performance.now());
  });
  return () => ({ [databaseLagAnnotation]: JSON.stringify(meter.read(performance.now())) });
}
