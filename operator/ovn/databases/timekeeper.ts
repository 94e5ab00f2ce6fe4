/** The keeper's only memory: who has reported lately, and how long each symptom has lasted. Losing it only makes the keeper wait longer. */
import type { Plan, Report } from './plan.ts';
import { patience, type Sight, type Situation, type Symptom, symptoms } from './situation.ts';

/** After such a pause between two looks, in milliseconds, the members may have been unable to report. */
const longestPauseMs = 10_000;

/** For one database. All times are milliseconds of one steady clock. */
export class Timekeeper {
  readonly #beats = new Map<string, { readonly beat: string; readonly at: number | undefined }>();
  #since = new Map<Symptom, number>();
  #phase: Plan['phase'] | undefined;
  #started = 0;
  #last: number | undefined;

  /** Takes in the reports. @returns who is heard; `undefined` while the age of a report is not known */
  listen(reports: ReadonlyMap<string, Report>, now: number): ReadonlySet<string> | undefined {
    const isFirst = this.#last === undefined || now - this.#last > longestPauseMs;
    this.#last = now;
    if (isFirst) {
      this.#started = now;
      this.#beats.clear();
      this.#since.clear();
    }
    for (const node of this.#beats.keys()) if (!reports.has(node)) this.#beats.delete(node);
    for (const [node, { beat }] of reports)
      if (this.#beats.get(node)?.beat !== beat) this.#beats.set(node, { beat, at: isFirst ? undefined : now });
    const all = [...this.#beats];
    if (now - this.#started < patience.report && all.some(([, { at }]) => at === undefined)) return undefined;
    return new Set(all.filter(([, { at }]) => at !== undefined && now - at < patience.report).map(([node]) => node));
  }

  /** Adds the durations of the symptoms. */
  situation(plan: Plan, sight: Sight, now: number): Situation {
    // A new cluster gets its own time for an election.
    if (plan.phase !== this.#phase) this.#since.delete('unserved');
    this.#phase = plan.phase;
    this.#since = new Map(symptoms(plan, sight).map((symptom) => [symptom, this.#since.get(symptom) ?? now]));
    return { ...sight, lasted: new Map([...this.#since].map(([symptom, since]) => [symptom, now - since])) };
  }
}
