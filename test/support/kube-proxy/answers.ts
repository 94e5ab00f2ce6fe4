// kube-proxy's recorded answers, and the comparison of a cluster with them.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { getOrCreate } from '../../../src/store/get-or-create.ts';
import { eventually } from '../packets/traffic.ts';
import { type Cell, entryPoints, type Script } from './script.ts';

const file = new URL('answers.txt', import.meta.url);
const rowOf = ({ fields, endpoints, client }: Cell): string => `${fields}, to ${endpoints}, from ${client}`;

/** Reads the file, and returns what kube-proxy answered to a question. */
export function recordedAnswers(): (cell: Cell) => string {
  const lines = readFileSync(file, 'utf8').split('\n');
  const rows = new Map(lines.map((line) => line.split(' | ')).map(([row, ...answers]) => [row, answers]));
  return (cell) =>
    rows.get(rowOf(cell))?.[entryPoints.indexOf(cell.entryPoint)] ?? assert.fail(`no record of ${rowOf(cell)}`);
}

/** Writes the file. Answers that differ between families or protocols are joined, and then match nothing. */
export function record(title: string, answers: ReadonlyMap<Cell, string>): void {
  const rows = new Map<string, readonly Set<string>[]>();
  for (const [cell, answer] of answers)
    getOrCreate(rows, rowOf(cell), () => entryPoints.map(() => new Set<string>()))[
      entryPoints.indexOf(cell.entryPoint)
    ]!.add(answer);
  const lines = [...rows].map(([row, all]) => [row, ...all.map((each) => [...each].join(' or ') || '-')].join(' | '));
  writeFileSync(file, `${[[title, ...entryPoints].join(' | '), ...lines.sort()].join('\n')}\n`);
}

/** Waits until each question gets its answer. Silence proves something only after the others have theirs, so it is asked last. */
export async function assertAnswers(
  script: Script,
  cells: readonly Cell[],
  wanted: (cell: Cell) => string,
): Promise<void> {
  const differences: string[] = [];
  for (const isSilent of [false, true]) {
    let wrong = cells
      .filter((cell) => (wanted(cell) === 'silent') === isSilent)
      .map((cell): [Cell, string] => [cell, 'not asked']);
    await eventually('all answers are as wanted', 30, async () => {
      const answers = await script.ask(wrong.map(([cell]) => cell));
      wrong = [...answers].filter(([cell, answer]) => answer !== wanted(cell));
      return wrong.length === 0;
    }).catch((error: unknown) => differences.push(String(error)));
    for (const [cell, answer] of wrong)
      differences.push(
        `${rowOf(cell)} at ${cell.entryPoint}: ${answer} instead of ${wanted(cell)} (${cell.protocol}, IPv${cell.family ? 6 : 4})`,
      );
  }
  if (differences.length > 0) assert.fail(differences.join('\n'));
}
