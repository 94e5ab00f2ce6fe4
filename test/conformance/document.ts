// docs/reference/conformance.md, from the results of the parts.
import type { Outcome } from './suite.ts';
import { failureList, groupTable, skipList } from './table.ts';

/** One run of one part. */
export interface PartResult {
  readonly title: string;
  /** The suite and its version. */
  readonly suite: string;
  /** The commit of Subnetes. */
  readonly commit: string;
  /** Nodes and datapath. */
  readonly place: string;
  readonly minutes: number;
  readonly outcomes: readonly Outcome[];
}

/** A part as a section of Markdown. */
export function section({ title, suite, commit, place, minutes, outcomes }: PartResult): string {
  const list = (heading: string, text: string): readonly string[] => (text === '' ? [] : [`### ${heading}`, text]);
  return [
    `## ${title}`,
    `${suite}, against commit ${commit}: ${place}. It ran for ${minutes} minutes.`,
    groupTable(outcomes),
    ...list('Failed', failureList(outcomes)),
    ...list('Skipped', skipList(outcomes)),
  ].join('\n\n');
}

const marker = '<!-- "DOCS=write make conformance" writes everything below. -->';

/** The page with new sections. What stands above the marker is written by hand, and stays. */
export function page(old: string, results: readonly PartResult[]): string {
  const [introduction = ''] = old.split(marker);
  return `${[introduction.trimEnd(), marker, ...results.map(section)].join('\n\n')}\n`;
}
