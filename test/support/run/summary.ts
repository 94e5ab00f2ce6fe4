// What "make test" prints at its end.
import { chosenOvnVersion } from '../../../tools/ovn-root.ts';
import type { JobResult } from './job.ts';
import type { Job } from './schedule.ts';

/** A job that ran. */
export interface FinishedJob {
  readonly job: Job;
  readonly result: JobResult;
}

/** How many of the slowest files are listed. */
const slowest = 10;

/** Short name of a test file or of several. */
export function nameOf({ files, ovn }: Job): string {
  const [first = ''] = files;
  const name = files.length === 1 ? shortPath(first) : `${files.length} short files, from ${shortPath(first)}`;
  return ovn === chosenOvnVersion() ? name : `${name} on OVN ${ovn}`;
}

const shortPath = (path: string): string => path.replace(/^test\//, '').replace(/\.test\.ts$/, '');

/** The beginning of an error on one line. The first line alone may say no more than that two values differ. */
const beginning = (text: string): string => text.replace(/\s+/g, ' ').slice(0, 500);

/** "N passed, N failed": the last line of every run. */
export function totals(finished: readonly FinishedJob[]): { readonly line: string; readonly green: boolean } {
  const passed = finished.reduce((sum, { result }) => sum + result.passed, 0);
  const failed = finished.reduce((sum, { result }) => sum + result.failures.length, 0);
  return { line: `${passed} passed, ${failed} failed`, green: failed === 0 && passed > 0 };
}

/** Sums by OVN version, failures with their causes, the slowest files. Failures are named once more, as a build server may show only the end. */
export function summary(finished: readonly FinishedJob[]): string {
  const versions = [...new Set(finished.map(({ job }) => job.ovn))].map((ovn) => {
    const results = finished.filter(({ job }) => job.ovn === ovn).map(({ result }) => result);
    const sum = (count: (result: JobResult) => number): number =>
      results.reduce((total, result) => total + count(result), 0);
    const counts = `${sum(({ passed }) => passed)} passed, ${sum(({ failures }) => failures.length)} failed`;
    return `OVN ${ovn}: ${counts}, ${sum(({ skipped }) => skipped)} skipped`;
  });
  const failures = finished.flatMap(({ job, result }) =>
    result.failures.map(
      ({ title, error }) => `  failed: ${title} (${nameOf(job)})\n    ${error.replaceAll('\n', '\n    ')}`,
    ),
  );
  const files = finished.flatMap(({ job, result }) =>
    [...result.files].map(([file, seconds]) => ({ seconds, name: nameOf({ ...job, files: [file] }) })),
  );
  const list = files
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, slowest)
    .map(({ seconds, name }) => `  ${seconds.toFixed(0).padStart(4)} s  ${name}`);
  const failed = finished.flatMap(({ job, result }) =>
    result.failures.map(({ title, error }) => `  ${title} (${nameOf(job)}): ${beginning(error)}`),
  );
  const names = failed.length === 0 ? [] : ['what failed:', ...failed];
  const logs = finished.flatMap(({ job, result }) =>
    result.logs === undefined ? [] : [`logs and databases of ${nameOf(job)}: ${result.logs}`],
  );
  const tolerated = finished.flatMap(({ result }) => result.tolerated.map((line) => `  ${beginning(line)}`)).sort();
  return [
    ...versions,
    ...failures,
    'the slowest files:',
    ...list,
    `tolerated: ${tolerated.length}`,
    ...tolerated,
    ...names,
    ...logs,
  ].join('\n');
}
