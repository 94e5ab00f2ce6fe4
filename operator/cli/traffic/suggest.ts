/** `subnetes suggest`: NetworkPolicies that allow what was observed. Exits with 1 if there is none to write. */

import { counted, coverageText, type Observation } from '../../../src/flows/traffic/observation.ts';
import { suggest } from '../../../src/flows/traffic/suggest.ts';
import type { ManifestObject } from '../../../src/manifests/documents.ts';
import { checkOutput, manifestOf } from '../../../src/migrate/index.ts';
import type { SourceKind } from '../../../src/model/sources.ts';
import { observe } from '../../../src/preview/simulation.ts';
import { Api } from '../cluster/api.ts';
import { type ClusterFlags, connectionOf, NoKubeconfig, namespaceOf } from '../cluster/kubeconfig.ts';
import { readableObjects } from '../cluster/readable-objects.ts';
import { UsageError } from '../errors.ts';
import { type Format, print, progress, result } from '../report.ts';
import { type ObservationFlags, readFlows, watchFor } from './observe.ts';

/** Flags of the command. */
export interface SuggestFlags extends ClusterFlags, ObservationFlags {
  readonly output: Format;
  readonly namespace?: string;
  readonly watch: number;
  readonly includeDropped?: boolean;
  readonly defaultDeny?: boolean;
}

const kindsToRead: readonly SourceKind[] = ['Pod', 'Service', 'EndpointSlice', 'IP', 'Subnet', 'NetworkConfig'];

/** Prints the policies on standard output, and what they miss on standard error. */
export async function suggestPolicies(flags: SuggestFlags, signal: AbortSignal): Promise<number> {
  const recorded = flags.flows && (await readFlows(flags.flows));
  const api = await clusterOf(flags);
  const namespace = api ? namespaceOf(flags) : (flags.namespace ?? 'default');
  let observation: Observation;
  let objects: readonly ManifestObject[];
  try {
    observation = recorded ?? (await watchFor(api!, { namespace }, flags.watch, signal));
    objects = api ? (await readableObjects(api, namespace, kindsToRead)).objects : [];
  } finally {
    api?.close();
  }
  const suggestion = suggest(observation, observe(objects), { ...flags, namespace });
  const { policies, watched, notes } = suggestion;
  const manifest = manifestOf(policies);
  const error = checkOutput(manifest).find(({ severity }) => severity === 'error');
  if (error) throw new UsageError(`the flows have a name or a label that Kubernetes refuses: ${error.message}`);
  const isEmpty = policies.length === (flags.defaultDeny ? 1 : 0);
  const source = `${coverageText(watched)}${watched.since === undefined ? '' : `, from ${watched.since}`}`;
  // A default deny alone would cut everything.
  if (flags.output === 'json') result('json', isEmpty ? { ...suggestion, policies: [] } : suggestion, '');
  else if (!isEmpty) print('stdout', `# Written by subnetes suggest after ${source}.\n${manifest.trimEnd()}`);
  for (const note of notes) progress('warning', note);
  if (isEmpty)
    progress('error', `no policy: nothing to allow in namespace ${namespace} among ${coverageText(watched)}`);
  else
    progress(
      'ok',
      `${counted(policies.length, 'policy', 'policies')} for namespace ${namespace}, after ${coverageText(watched)}`,
    );
  return isEmpty ? 1 : 0;
}

/** Files need no cluster. */
async function clusterOf(flags: SuggestFlags): Promise<Api | undefined> {
  try {
    return new Api(await connectionOf(flags));
  } catch (error) {
    if (!(error instanceof NoKubeconfig) || !flags.flows) throw error;
    progress('warning', 'no kubeconfig found, so only the pods and endpoints in the flows are known');
    return undefined;
  }
}
