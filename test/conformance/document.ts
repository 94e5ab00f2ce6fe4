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
export function section({ title, suite, place, minutes, outcomes }: PartResult): string {
  const list = (heading: string, text: string): readonly string[] => (text === '' ? [] : [`### ${heading}`, text]);
  return [
    `## ${title}`,
    `These tests come from ${suite}, and took ${minutes} minutes. The test cluster used ${place}.`,
    groupTable(outcomes),
    ...list('Failed', failureList(outcomes)),
    ...list('Skipped', skipList(outcomes)),
  ].join('\n\n');
}

const marker = '<!-- "DOCS=write make conformance" writes everything below. -->';

/**
 * The page with new sections. What stands above the marker is written by hand, and stays.
 * @throws if the parts ran on different commits
 */
export function page(old: string, version: string, results: readonly PartResult[]): string {
  const commits = [...new Set(results.map(({ commit }) => commit))];
  if (commits.length > 1)
    throw new Error(`the parts ran on the commits ${commits.join(' and ')}: run all of them on one commit`);
  const subject = `All results are from one commit of Subnetes ${version}. <!-- ${commits.join()} -->`;
  const [introduction = ''] = old.split(marker);
  return `${[introduction.trimEnd(), marker, subject, ...results.map(section)].join('\n\n')}\n`;
}
