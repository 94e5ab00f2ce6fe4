// What "make bench" leaves behind: results.json with everything, and results.md with the main figures. Git ignores details.md and the plots of single items.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Facts, type Goal, type ItemResult, itemNames, type Measurement, reaches } from './measurement.ts';
import { benchmarkPage } from './page.ts';
import { rounded } from './runner.ts';

export type { ItemResult };

/** Above so many busy cores a result says that it was measured beside other load. */
const quietCores = 0.15;

/** Writes results of items into the folder; what earlier runs say of other items stays. */
export async function writeReport(folder: string, results: readonly ItemResult[]): Promise<void> {
  await mkdir(folder, { recursive: true });
  const file = join(folder, 'results.json');
  const before = await readFile(file, 'utf8').then(
    (text) => JSON.parse(text) as readonly ItemResult[],
    () => [],
  );
  const all = merged(before, results);
  await writeFile(file, `${JSON.stringify(all, undefined, 2)}\n`);
  await writeFile(join(folder, 'results.md'), benchmarkPage(all));
  await writeFile(join(folder, 'details.md'), markdown(all));
  for (const each of all.filter(isDrawn)) await writeFile(join(folder, `${each.item}.svg`), plot(each));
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

/** The second page: missed goals, then one table for each item. */
export function markdown(results: readonly ItemResult[]): string {
  const measurements = results.flatMap((each) => each.measurements);
  const goals = measurements.filter(({ verdict }) => verdict !== 'shown');
  const missed = goals.filter(({ verdict }) => verdict === 'missed');
  const losses = missed.map((each) => [each.item, each.what, measuredText(each), goalText(each.goal)]);
  return `${[
    '# All figures of `make bench`',
    '[results.md](results.md) has the main figures. Numbers depend on the machine, which each section names. ' +
      'The column "before" has the ratio of the run before, or its value where there is no baseline. ' +
      '[results.json](results.json) also has profiles and the longer notes. Made by bench; do not edit.',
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
    ...(isDrawn(result) ? [`![${title}](${item}.svg)`] : []),
  ].join('\n\n');
}

/** Whether there is anything to draw: of what has no ceiling nothing is. */
const isDrawn = ({ measurements }: ItemResult): boolean => measurements.some(({ ratio }) => ratio !== undefined);

const bar = { height: 18, gap: 10, left: 430, width: 380, text: 12 } as const;

/** Bars of the ratios to the ceilings (its line at 1). */
export function plot({ title, measurements }: Pick<ItemResult, 'title' | 'measurements'>): string {
  const drawn = measurements.flatMap((each) =>
    each.ratio === undefined || !Number.isFinite(each.ratio) ? [] : [{ ...each, ratio: each.ratio }],
  );
  const most = Math.max(1.25, ...drawn.map(({ ratio }) => ratio));
  const scale = (ratio: number): number => bar.left + (ratio / most) * bar.width;
  const height = 50 + drawn.length * (bar.height + bar.gap);
  const colours = { met: '#2e7d32', missed: '#c62828', shown: '#5c7080' } as const;
  const bars = drawn.map(({ what, ratio, verdict }, index) => {
    const y = 40 + index * (bar.height + bar.gap);
    return [
      `<text x="${bar.left - 8}" y="${y + 13}" text-anchor="end">${escapeXml(shortened(what))}</text>`,
      `<rect x="${bar.left}" y="${y}" width="${(scale(ratio) - bar.left).toFixed(1)}" height="${bar.height}" fill="${colours[verdict]}"/>`,
      `<text x="${(scale(ratio) + 5).toFixed(1)}" y="${y + 13}">${rounded(ratio)}</text>`,
    ].join('\n');
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="880" height="${height}" font-family="sans-serif" font-size="${bar.text}">`,
    `<rect width="100%" height="100%" fill="white"/>`,
    `<text x="10" y="20" font-weight="bold">${escapeXml(title)}: ratio to the baseline (line at 1)</text>`,
    ...bars,
    `<line x1="${scale(1).toFixed(1)}" y1="32" x2="${scale(1).toFixed(1)}" y2="${height - 8}" stroke="black" stroke-dasharray="4 3"/>`,
    '</svg>',
    '',
  ].join('\n');
}

function shortened(text: string): string {
  return text.length <= 66 ? text : `${text.slice(0, 65)}…`;
}

function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
