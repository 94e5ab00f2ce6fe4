/** Plans the output of a migration over the objects that stay: who loses and who gains connections. */
import { specDefaults } from '../api/generated/kinds.ts';
import { complete, sourceKind } from '../manifests/complete.ts';
import type { ManifestObject } from '../manifests/documents.ts';
import { templatePod } from '../manifests/templates.ts';
import type { Tick } from '../manifests/tick.ts';
import type { Inputs } from '../model/facts.ts';
import { podFacts } from '../model/kubernetes/kubernetes.ts';
import { selects } from '../model/kubernetes/selector.ts';
import type { PodSetFacts } from '../model/policies/pod-sets.ts';
import { type Reach, reachChanges } from '../preview/plan/reach.ts';
import { addressIn, isInSet, labelsFor, labelsText, type Member, standIns } from '../preview/plan/reach-probes.ts';
import { policyVerdict } from '../preview/policy-verdict.ts';
import { observe } from '../preview/simulation.ts';
import type { World } from '../store/store.ts';
import { factsOf, formerJudge } from './former-verdict.ts';
import type { Migration } from './migration.ts';
import type { Policy } from './rules.ts';
import { nameLabel } from './values.ts';

/** `changes` are those of the converted rules. */
export interface Effect extends Reach {
  /** The workloads of the policies that are marked `allows less`, and `allows more`. */
  readonly mayLose: readonly string[];
  readonly mayGain: readonly string[];
  /** Workloads whose new policies allow no query to the cluster's DNS server, if a mark may be the cause. */
  readonly withoutDns: readonly string[];
}

/** `undefined` for a plugin whose policies are not modelled. */
export function effectOf(migration: Migration, kept: readonly ManifestObject[], tick?: Tick): Effect | undefined {
  const { formerTiers: tiers, objects } = migration;
  if (!tiers) return undefined;
  const policies = tiers.flatMap((tier) => tier.policies);
  const selected = policies.flatMap(({ subjects }) => subjects.map(factsOf));
  const peers = tiers.flatMap(({ rules }) => rules.flatMap((rule) => rule.peers));
  const sets = [...selected, ...peers.flatMap((peer) => (peer.type === 'pods' ? factsOf(peer.set) : []))];
  const present = [...namespacesFor(migration, sets), ...kept];
  const ofKubernetes = objects.filter((object) => migration.origins.get(object)?.group === 'policy.networking.k8s.io');
  const before = formerJudge(tiers, worldOf([...present, ...ofKubernetes]));
  const world = worldOf([...present, ...objects]);
  const workloads = byName(kept.flatMap(memberOf));
  const subjects = withStandIns(world, workloads, [...selected, ...ownSets(world)]);
  const podAddress = podAddressOf(migration);
  const marked = (mark: 'opens' | 'closes'): readonly string[] =>
    namesOf(
      world,
      subjects,
      policies.filter(({ from }) => from.account.remainders.some((each) => each[mark])),
    );
  const isAnyLeftOut = migration.sources.some(({ account }) =>
    account.remainders.some((each) => each.closes && !each.converted),
  );
  return {
    ...reachChanges({ before, world, subjects, peers: workloads, podAddress, tick }),
    mayLose: marked('closes'),
    mayGain: marked('opens'),
    withoutDns: isAnyLeftOut
      ? subjects.filter((each) => !resolves(world, each, podAddress)).map(({ name }) => name)
      : [],
  };
}

const judged: readonly unknown[] = ['Namespace', 'NetworkPolicy', 'ClusterNetworkPolicy'];

const worldOf = (objects: readonly ManifestObject[]): World<Inputs> =>
  observe(objects.filter((object) => judged.includes(sourceKind(object)))).world;

const byName = (all: readonly Member[]): readonly Member[] => [
  ...new Map(all.map((each) => [each.name, each])).values(),
];

function memberOf(object: ManifestObject): readonly Member[] {
  const pod = sourceKind(object) === 'Pod' ? podFacts(complete(object) as never) : templatePod(object);
  if (!pod || pod.hostNetwork || pod.terminal) return [];
  const { meta, workload = meta, labels, ports } = pod;
  return [{ name: `${meta.namespace}/${workload.name}`, pod: { namespace: meta.namespace, labels, ports } }];
}

const ownSets = (world: World<Inputs>): readonly PodSetFacts[] =>
  world.all('NetworkPolicy').map((key) => {
    const { meta, podSelector } = world.get('NetworkPolicy', key)!;
    return { namespace: meta.namespace, podSelector };
  });

/** Repositories often have charts instead of workloads. A pod then stands for each selector. */
function withStandIns(
  world: World<Inputs>,
  workloads: readonly Member[],
  sets: readonly PodSetFacts[],
): readonly Member[] {
  const missing = sets.flatMap((set) =>
    standIns(world, set).filter(
      ({ pod: { namespace } }) =>
        !workloads.some(({ pod }) => pod.namespace === namespace && selects(set.podSelector, pod.labels)),
    ),
  );
  return byName([...workloads, ...missing]);
}

/** The namespaces of the files, and one for each selector that selects none of them. */
function namespacesFor(migration: Migration, sets: readonly PodSetFacts[]): readonly ManifestObject[] {
  const all = new Map(migration.knownNamespaces.map((name) => [name, migration.labelsOfNamespace(name)]));
  for (const { namespaceSelector } of sets) {
    const labels = labelsFor(namespaceSelector);
    const name = labels[nameLabel] ?? labelsText(labels).replaceAll('/', '.');
    if (!all.has(name) && ![...all.values()].some((each) => selects(namespaceSelector, each))) all.set(name, labels);
  }
  return [...all].map(([name, labels]) => ({ kind: 'Namespace', metadata: { name, labels } }));
}

function podAddressOf({ options, objects }: Migration): string {
  const written = objects.find(({ kind, spec }) => kind === 'Subnet' && spec?.default)?.spec?.cidrs;
  const [cidr = ''] = (options.podCidrs ??
    written ??
    specDefaults.NetworkConfig.fields?.podCidrs?.value ??
    []) as readonly string[];
  return addressIn({ cidr }) ?? '';
}

function namesOf(world: World<Inputs>, members: readonly Member[], policies: readonly Policy[]): readonly string[] {
  const sets = policies.flatMap(({ subjects }) => subjects.map(factsOf));
  return members.filter(({ pod }) => sets.some((set) => isInSet(world, set, pod))).map(({ name }) => name);
}

function resolves(world: World<Inputs>, { pod }: Member, address: string): boolean {
  const to = { address, pod: { namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } } };
  const { isAllowed, isUnsure } = policyVerdict(world, 'egress', {
    from: { address, pod },
    to,
    protocol: 'UDP',
    port: 53,
  });
  return isAllowed || isUnsure;
}
