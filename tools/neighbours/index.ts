// The programs of other projects that "make test-neighbours" runs together with Subnetes.

import { kubeVirtAndMultus } from './kubevirt/build.ts';
import { fromConda, type ProgramSource } from './sources.ts';

export const neighbours = {
  argocd: fromConda('argocd', ['argocd']),
  kubevirt: kubeVirtAndMultus,
  talos: fromConda('talos', ['talosctl']),
} as const satisfies Readonly<Record<string, ProgramSource>>;

export type NeighbourName = keyof typeof neighbours;

/**
 * The folder with a project's programs. Write the name as a literal in the test file: the runner looks for that call, and gets the
 * programs before any test starts.
 */
export const neighbourPrograms = (name: NeighbourName, log: (line: string) => void = console.error): Promise<string> =>
  neighbours[name](log);
