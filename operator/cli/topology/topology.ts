/** `subnetes topology`: the flags of the topology page's server. */
import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { newCluster } from '../../../src/preview/surroundings.ts';
import type { TraceAnswer } from '../../../src/preview/topology.ts';
import { Api } from '../cluster/api.ts';
import { type ClusterFlags, connectionOf, NoKubeconfig } from '../cluster/kubeconfig.ts';
import { UsageError } from '../errors.ts';
import { clusterToChange } from '../manifests/plan.ts';
import { type Format, print, result } from '../report.ts';
import { pictureOf, serveTopology } from './server.ts';
import { clusterSource, fixedSource, manifestSource } from './sources.ts';

/** Flags of the command. */
export interface TopologyFlags extends ClusterFlags {
  readonly output: Format;
  readonly plan?: readonly string[];
  readonly trace?: readonly string[];
  /** What the page shows first. */
  readonly view?: 'plan';
  readonly port: number;
}

/** Serves the page until the user interrupts it. */
export async function showTopology(paths: readonly string[], flags: TopologyFlags, signal: AbortSignal): Promise<void> {
  const traces = flags.trace && (await Promise.all(flags.trace.map(readTrace)));
  const view = flags.view ?? (flags.trace && 'trace');
  const planned = flags.plan && manifestSource(flags.plan);
  // A mistake in a file is told here, not in the page.
  await planned?.objects();
  const api = paths.length > 0 ? undefined : await (planned ? clusterToChange(flags) : clusterToShow(flags));
  const manifests = paths.length > 0 ? manifestSource(paths) : fixedSource(newCluster);
  const present = api ? await clusterSource(api, signal) : manifests;
  try {
    const source = {
      name: api ? (flags.context ?? new URL(api.server).host) : paths.join(', ') || 'a new cluster',
      stored: api !== undefined,
      present,
      ...(planned ? { planned } : {}),
      ...(traces ? { traces } : {}),
    };
    if (flags.output === 'json') return result(flags.output, await pictureOf(source), '');
    await present.objects();
    await serveTopology(
      source,
      flags.port,
      (url) =>
        print('stdout', `The page is at ${url}${view === undefined ? '' : `#view=${view}`} until you press Ctrl+C.`),
      signal,
    );
  } finally {
    await present.close();
    api?.close();
  }
}

async function clusterToShow(flags: ClusterFlags): Promise<Api> {
  try {
    return new Api(await connectionOf(flags));
  } catch (error) {
    if (!(error instanceof NoKubeconfig)) throw error;
    throw new UsageError(`${error.message}\nOr show manifests: subnetes topology FOLDER`);
  }
}

/** Reads what `subnetes trace -o json` wrote. */
async function readTrace(file: string): Promise<TraceAnswer> {
  const text = String(await (file === '-' ? buffer(process.stdin) : readFile(file)));
  try {
    const answer = JSON.parse(text) as Partial<TraceAnswer>;
    if (typeof answer.verdict === 'string' && Array.isArray(answer.hops)) return answer as TraceAnswer;
  } catch {
    // Said below.
  }
  throw new UsageError(`${file === '-' ? 'standard input' : file} is no trace: write one with subnetes trace -o json`);
}
