// What "make bench" leaves behind: results.json with everything, a page for users, and a page with all figures for contributors.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Facts, type Goal, type ItemResult, itemNames, type Measurement, reaches } from './measurement.ts';
import { benchmarkPage } from './page.ts';
import { rounded } from './runner.ts';

export type { ItemResult };

/** Above so many busy cores a result says that it was measured beside other load. */
const quietCores = 0.15;

/** Writes results of items into the folder; what earlier runs say of other items stays. */
export async function writeReport(folder: string, detailsFile: string, results: readonly ItemResult[]): Promise<void> {
  await mkdir(folder, { recursive: true });
  const file = join(folder, 'results.json');
  const before = await readFile(file, 'utf8').then(
    (text) => JSON.parse(text) as readonly ItemResult[],
    () => [],
  );
  const all = merged(before, results);
  await writeFile(file, `${JSON.stringify(all, undefined, 2)}\n`);
  await writeFile(join(folder, 'results.md'), benchmarkPage(all));
  await writeFile(detailsFile, markdown(all));
}

/** The newer result of each item, in the order in which items run. Each new figure remembers the one that it replaces. */
export function merged(before: readonly ItemResult[], news: readonly ItemResult[]): readonly ItemResult[] {
  return itemNames.flatMap((name) => {
    const [old, fresh] = [before, news].map((results) => results.find(({ item }) => item === name));
    if (fresh === undefined) return old ?? [];
    const measurements = fresh.measurements.map((each) => {
      const was = old?.measurements.find(
        ({ what, ceiling }) => what === each.what && ceiling?.what === each.ceiling?.what,
      );
      return was === undefined ? each : { ...each, before: was.ratio ?? was.value };
    });
    return { ...fresh, measurements };
  });
}

/** The goal in words. */
export function goalText(goal: Goal | undefined): string {
  if (goal === undefined) return '';
  return goal.of === 'ratio' ? `${boundText(goal)} × baseline` : boundText(goal);
}

const boundText = (goal: Goal): string => ('atLeast' in goal ? `≥ ${goal.atLeast}` : `≤ ${goal.atMost}`);

/** Longer notes hold profiles and log excerpts, which stay in results.json. */
const longestNote = 350;

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

const baselineText = ({ ceiling, unit }: Measurement): string =>
  ceiling === undefined ? '' : `${rounded(ceiling.value)} ${unit}: ${ceiling.what}`;

/** The lowest and the highest ratio of the rounds. */
const spreadText = ({ ratios = [] }: Measurement): string =>
  ratios.length < 2 ? '' : `${rounded(Math.min(...ratios))} to ${rounded(Math.max(...ratios))}`;

function verdictText({ verdict, goal, ratio = Number.NaN }: Measurement): string {
  if (verdict === 'met' && goal?.of === 'ratio' && !reaches(goal, ratio)) return 'met within 5 %';
  return { met: 'met', missed: '**missed**', shown: '' }[verdict];
}

const factsText = (facts: Facts): string =>
  Object.entries(facts)
    .map(([name, value]) => `${name} ${value}`)
    .join(', ');

/** The page for contributors: missed goals, then one table for each item. */
export function markdown(results: readonly ItemResult[]): string {
  const measurements = results.flatMap((each) => each.measurements);
  const goals = measurements.filter(({ verdict }) => verdict !== 'shown');
  const missed = goals.filter(({ verdict }) => verdict === 'missed');
  const losses = missed.map((each) => [each.item, each.what, measuredText(each), goalText(each.goal)]);
  return `${[
    '<!-- Generated from bench/report.ts by `make bench`: do not edit. -->',
    '# All benchmark results',
    'This page has every figure of `make bench`, and [the page for users](../bench/results.md) explains the main ones. The method of each benchmark is described in its file in the folder `bench`.',
    'A baseline is measured in the same run as its figure, and the ratio is the figure divided by the baseline. The spread is the lowest and the highest ratio of the rounds. ' +
      'The column "before" has the ratio of the previous run, or its value where there is no baseline. [results.json](../bench/results.json) also has the longer notes.',
    '## Goals',
    `${goals.length - missed.length} of ${goals.length} goals are met.${missed.length === 0 ? '' : ' Missed:'}`,
    ...(missed.length === 0 ? [] : [table(['item', 'what', 'measured', 'goal'], losses)]),
    ...results.map(section),
  ].join('\n\n')}\n`;
}

function measuredText({ value, unit, ratio, goal }: Measurement): string {
  return goal?.of === 'ratio' ? `${rounded(ratio ?? Number.NaN)} × baseline` : `${rounded(value)} ${unit}`;
}

/** A long note is cut after its first sentence. */
const shortNote = (note: string): string =>
  note.length <= longestNote ? note : `${note.split(/(?<=\.) /)[0]} More in results.json.`;

function section(result: ItemResult): string {
  const { item, title, at, commit, machine, busyCores, seconds, measurements, failure } = result;
  const sizes = Object.assign({}, ...measurements.map((each) => each.sizes)) as Facts;
  const versions = Object.assign({}, ...measurements.map((each) => each.versions)) as Facts;
  const load =
    busyCores > quietCores
      ? ` **Beside other load:** ${busyCores.toFixed(1)} cores were busy before it began.`
      : ` ${busyCores.toFixed(1)} cores were busy before it began.`;
  const rows = measurements.map((each) => [
    each.what,
    `${rounded(each.value)} ${each.unit}`,
    baselineText(each),
    each.ratio === undefined ? '' : rounded(each.ratio),
    spreadText(each),
    each.before === undefined ? '' : rounded(each.before),
    each.goal === undefined ? '' : `${goalText(each.goal)}: ${verdictText(each)}`,
  ]);
  const notes = measurements.flatMap(({ what, note }) => (note === undefined ? [] : [`- ${what}: ${shortNote(note)}`]));
  return [
    `## ${title}`,
    `\`make bench ONLY=${item}\`, ${at.slice(0, 16)}Z, commit ${commit}, ${Math.round(seconds)} s; ${factsText(machine)}.${load}`,
    ...(failure === undefined ? [] : [`**Not measured to its end:** ${failure}`]),
    ...(rows.length === 0
      ? []
      : [
          `Sizes: ${factsText(sizes)}. Programs: ${factsText(versions)}.`,
          table(['what', 'measured', 'baseline', 'ratio', 'spread', 'before', 'goal'], rows),
        ]),
    ...(notes.length === 0 ? [] : [notes.join('\n')]),
  ].join('\n\n');
}
