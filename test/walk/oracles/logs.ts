// No daemon may crash, and no program of ours may log an error.
import { crashesAt } from '../../support/bed/crashes.ts';
import { lastLines } from '../../support/bed/program.ts';
import type { Journal } from '../journal.ts';
import type { Stage } from '../stage/stage.ts';

export class Logs {
  readonly #seen = new Set<string>();

  check({ site }: Stage, journal: Journal): void {
    const clusters = site.clusters.sides.map(({ cluster }) => cluster);
    const unseen = (lines: readonly string[]) => lines.filter((line) => !this.#seen.has(line) && this.#seen.add(line));
    journal.report('logs: crash', unseen(clusters.flatMap(({ bed }) => [...bed.manifest.logs]).flatMap(crashesAt)));
    const programs = clusters.flatMap(({ controller, agents }) => [controller, ...agents.values()]);
    journal.report('logs: error', unseen(programs.flatMap((program) => lastLines(program, 20, /"level":"error"/))));
  }
}
