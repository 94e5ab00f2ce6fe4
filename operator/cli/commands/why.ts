/** `subnetes why`: the first cause why an object is not Ready, or how the network of a running pod is made up. */

import { type Explanation, why } from '../../../src/explain/why.ts';
import { hybridWays } from '../../../src/preview/hybrid.ts';
import type { PodNetwork } from '../../../src/preview/pod-network.ts';
import { observe } from '../../../src/preview/simulation.ts';
import { Api } from '../cluster/api.ts';
import { type ClusterFlags, connectionOf, namespaceOf } from '../cluster/kubeconfig.ts';
import { readableObjects, tell } from '../cluster/readable-objects.ts';
import { UsageError } from '../errors.ts';
import { idOf, objectsBehind } from '../object-names.ts';
import { type Format, marked, result } from '../report.ts';
import { announcerLines } from './bgp-status.ts';
import { explainByConditions, isOfClusterSet, remoteClusterFacts } from './cluster-status.ts';

/** Flags of the command. */
export interface WhyFlags extends ClusterFlags {
  readonly namespace?: string;
  readonly output: Format;
}

/** Explains `pod web-0`, `deploy/web` or `vsub web`. Of a workload's pods it takes one that is not Ready. Returns 1 when something is not Ready. */
export async function explainObject(words: readonly string[], flags: WhyFlags): Promise<number> {
  const named = idOf(words, namespaceOf(flags), 'why');
  const api = new Api(await connectionOf(flags));
  try {
    if (isOfClusterSet(named)) {
      const found = await explainByConditions(api, named);
      if (!found) throw missing(named);
      result(flags.output, { object: named, ...found }, whyText(named, found));
      return found.causes.length > 0 ? 1 : 0;
    }
    const ids = await objectsBehind(api, named);
    const [, ...path] = named.split('/');
    const { objects, hidden } = await readableObjects(api, path.length === 2 ? path[0] : undefined);
    const cluster = observe(objects);
    const answers = ids.flatMap((id) => {
      const found = why(cluster, id, hidden);
      return found ? [{ id, found }] : [];
    });
    const broken = answers.filter(({ found }) => found.causes.length > 0);
    const answer = broken[0] ?? answers[0];
    if (!answer || broken.length > 0) tell(hidden);
    if (!answer) throw missing(named);
    const { id, found } = answer;
    const count = `${titleOf(named)}: ${answers.length - broken.length} of ${answers.length} pods are Ready`;
    result(flags.output, { object: id, ...found }, [...(id === named ? [] : [count]), whyText(id, found)].join('\n'));
    return broken.length > 0 ? 1 : 0;
  } finally {
    api.close();
  }
}

const titleOf = (id: string): string => id.replace('/', ' ');

const missing = (id: string): UsageError =>
  new UsageError(`there is no ${titleOf(id)}: kubectl get ${id.slice(0, id.indexOf('/')).toLowerCase()} -A`);

/** The answer for people. */
export function whyText(id: string, { causes, network, bgp = [], cluster, note, foreignNode }: Explanation): string {
  const foreign = `  It runs on foreign node ${foreignNode}: another plugin gives it its address, and no policy applies to it there.`;
  const facts = [
    ...(foreignNode === undefined ? [] : [foreign]),
    ...networkLines(network),
    ...announcerLines(id, bgp),
    ...remoteClusterFacts(cluster),
    ...(note ? [`  ${note}`] : []),
  ];
  const name = titleOf(id);
  if (causes.length === 0) return [marked('ok', `${name} is Ready`), ...facts].join('\n');
  const cause = causes.at(-1)!;
  const chain = causes.map(({ object, reason }) => `${titleOf(object)} (${reason})`).join(' ← ');
  const because = cause.object === id ? '' : ` because of ${titleOf(cause.object)}`;
  return [
    marked('error', `${name} is not Ready${because}: ${cause.reason}`),
    `  ${cause.message}`,
    ...(causes.length > 1 ? [`  ${chain}`] : []),
    ...facts,
  ].join('\n');
}

function networkLines(network: PodNetwork | undefined): readonly string[] {
  if (!network) return [];
  const { vpc, subnet, pool, addresses, interfaces, floating, reaches, egress, limits, mirrors, withoutNames } =
    network;
  const list = (texts: readonly string[], otherwise: string) => (texts.length === 0 ? otherwise : texts.join(', '));
  const lines: readonly (readonly [string, string | undefined])[] = [
    [
      'addresses',
      `${addresses.join(', ')} of Subnet ${subnet}${pool === undefined ? '' : ` (pool ${pool})`}, Vpc ${vpc}`,
    ],
    ...interfaces.map((each) => [each.name, `${each.addresses.join(', ')} of Subnet ${each.subnet}`] as const),
    ['floating', floating.length === 0 ? undefined : floating.join(', ')],
    ['incoming', policiesOf(network, 'ingress')],
    ['outgoing', policiesOf(network, 'egress')],
    ['names', withoutNames === undefined ? undefined : `not resolved: ${withoutNames}.`],
    ['reaches', list(reaches, 'nothing')],
    ['hybrid', network.hybrid && hybridWays[network.hybrid.way]],
    ['leaves by', egress === 'Distributed' ? 'its node' : egress === 'None' ? 'nothing: it stays in its Vpc' : egress],
    ['limits', list(limits, 'those of the Subnet')],
    ['mirrors', mirrors.length === 0 ? undefined : `MirrorSession ${mirrors.join(', ')}`],
  ];
  return lines.flatMap(([name, text]) => (text === undefined ? [] : [`  ${name.padEnd(9)}  ${text}`]));
}

/** The policies of one direction, in the order in which they decide. */
function policiesOf(network: PodNetwork, direction: 'ingress' | 'egress'): string {
  const ofTier = (wanted: string) =>
    network.clusterPolicies[direction].flatMap(({ name, tier }) =>
      tier === wanted ? [`ClusterNetworkPolicy ${name}`] : [],
    );
  const isolating = network.policies[direction];
  // What the policies of a namespace do not allow never gets to tier Baseline.
  const steps = [ofTier('Admin'), isolating, isolating.length > 0 ? [] : ofTier('Baseline')];
  const present = steps.filter((step) => step.length > 0).map((step) => step.join(', '));
  if (present.length === 0) return 'every connection: no policy selects it';
  return isolating.length > 0 ? present.join(', then ') : `${present.join(', then ')}, then every connection`;
}
