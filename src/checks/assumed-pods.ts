/** Stand-ins for the pods of an App that the preview does not create: those of other workload kinds, and those that another tool deploys. */
import type { IPSpec, LabelSelector } from '../api/index.ts';
import { ownKind, sourceKind } from '../manifests/complete.ts';
import type { ManifestObject } from '../manifests/documents.ts';
import { selects } from '../model/kubernetes/selector.ts';
import { labelsFor } from '../preview/plan/reach-probes.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import { type AppObject, examplePod, machinePod, namespaceOf, valuesAt, type Workload } from './app-objects.ts';

type Labels = Workload['labels'];

/** What the stand-ins follow from. */
export interface KnownPods {
  readonly objects: readonly AppObject[];
  readonly workloads: ReadonlyMap<string, readonly Workload[]>;
  readonly tiers: readonly {
    readonly namespace: string;
    readonly selector: LabelSelector;
    readonly addresses: readonly { readonly target: NonNullable<IPSpec['target']> }[];
  }[];
}

/** A SecurityGroup that selects pods. */
interface Group {
  readonly namespace: string;
  readonly name: string;
  readonly selector: LabelSelector;
}

const groupsOf = ({ objects }: KnownPods): readonly Group[] =>
  objects.flatMap(({ object }) => {
    const selector = ownKind(object) === 'SecurityGroup' ? (object.spec?.podSelector as LabelSelector) : undefined;
    return selector ? { namespace: namespaceOf(object), name: object.metadata.name, selector } : [];
  });

/** Every combination of a value for each key. An undefined value leaves the label out. */
function combinations(base: Labels, choices: readonly (readonly [string, readonly (string | undefined)[]])[]) {
  return choices.reduce<readonly Labels[]>(
    (all, [key, values]) =>
      all.flatMap((labels) => values.map((value) => (value === undefined ? labels : { ...labels, [key]: value }))),
    [base],
  );
}

/** The labels of the pods that a group lists, such as `tier: a` and `tier: b`, and that no workload of the App has. */
function undeployedLabels({ workloads }: KnownPods, { namespace, selector }: Group): readonly Labels[] {
  const members = (workloads.get(namespace) ?? []).filter(({ labels }) => selects(selector, labels));
  const lists = (selector.matchExpressions ?? []).filter(({ operator }) => operator === 'In');
  const choices = lists.map(({ key, values = [] }) => [key, values] as const);
  return combinations(labelsFor(selector), choices).filter(
    (wanted) =>
      selects(selector, wanted) && !members.some(({ labels }) => lists.every(({ key }) => labels[key] === wanted[key])),
  );
}

/** A pod for each workload that the preview does not expand, each listed member of a SecurityGroup without a workload, and each other target of a tier's IP. */
export function assumedPods(known: KnownPods): readonly ManifestObject[] {
  const { workloads, tiers } = known;
  const pods = [...workloads.values()].flat().flatMap((each) => (each.isPreviewed ? [] : each.pods));
  for (const group of groupsOf(known))
    for (const [index, labels] of undeployedLabels(known, group).entries())
      pods.push(examplePod(group.namespace, `${group.name}.member${index === 0 ? '' : `-${index + 1}`}`, labels));
  for (const { namespace, selector, addresses } of tiers) {
    const taken = new Set(workloads.get(namespace)?.flatMap((each) => each.pods.map(({ metadata }) => metadata.name)));
    for (const { target } of addresses) {
      const pod = (target.kind === 'Pod' ? examplePod : machinePod)(namespace, target.name, labelsFor(selector));
      if (!taken.has(pod.metadata.name)) pods.push(pod);
      taken.add(pod.metadata.name);
    }
  }
  return pods;
}

/** Pods that may exist or not. */
export interface PossiblePods {
  readonly pods: readonly ManifestObject[];
  /** The groups, as `namespace/name`, whose members can differ in too many ways to try them all. */
  readonly untried: ReadonlySet<string>;
}

const MAX_VARIANTS = 32;

/**
 * A pod that another tool deploys may have more labels than its SecurityGroup asks for. These pods have each combination of the further labels
 * that the App's other selectors ask for.
 */
export function possiblePods(known: KnownPods): PossiblePods {
  const pods: ManifestObject[] = [];
  const untried = new Set<string>();
  for (const group of groupsOf(known)) {
    const { namespace, name, selector } = group;
    const tiers = known.tiers.filter((tier) => tier.namespace === namespace);
    const variants = undeployedLabels(known, group).flatMap((base) => {
      const choices = [...askedLabels(known, namespace)]
        .filter(([key]) => !base[key])
        .map(([key, values]) => [key, [undefined, ...values]] as const);
      if (choices.reduce((count, [, values]) => count * values.length, 1) <= MAX_VARIANTS)
        return combinations(base, choices).slice(1);
      untried.add(`${namespace}/${name}`);
      return [];
    });
    const hasOneTier = (labels: Labels): boolean =>
      tiers.length === 0 || tiers.filter((tier) => selects(tier.selector, labels)).length === 1;
    // Pods get their addresses in the order of their names, and these must not take the last ones of a small Subnet.
    for (const [index, labels] of variants.filter((each) => selects(selector, each) && hasOneTier(each)).entries())
      pods.push(examplePod(namespace, `zz.${name}.${index}`, labels));
  }
  return { pods, untried };
}

/** The values of each label in the selectors that can apply to a namespace. Those of tiers, and those that are meant for a workload, are left out. */
function askedLabels({ objects, workloads, tiers }: KnownPods, namespace: string): ReadonlyMap<string, Set<string>> {
  const ofTiers = new Set(tiers.map(({ selector }) => JSON.stringify(selector)));
  const asked = new Map<string, Set<string>>();
  for (const { object } of objects) {
    const kind = sourceKind(object);
    const isOwn = namespaceOf(object) === namespace;
    const selectors = (
      kind === 'Service'
        ? [{ matchLabels: isOwn ? object.spec?.selector : {} }]
        : valuesAt(object.spec, ['podSelector'])
    ) as readonly LabelSelector[];
    const reachesIn =
      object.metadata.namespace === undefined || valuesAt(object.spec, ['namespaceSelector']).length > 0;
    if (kind === undefined || !(isOwn || reachesIn)) continue;
    for (const selector of selectors) {
      const isForWorkload =
        !selects(selector, {}) && workloads.get(namespace)?.some(({ labels }) => selects(selector, labels));
      if (ofTiers.has(JSON.stringify(selector)) || isForWorkload) continue;
      const add = (key: string, values: readonly string[]): void => {
        for (const value of values) getOrCreate(asked, key, () => new Set()).add(value);
      };
      for (const [key, value] of Object.entries(selector.matchLabels ?? {})) add(key, [value]);
      for (const { key, values = [] } of selector.matchExpressions ?? [])
        add(key, values.length > 0 ? values : ['any']);
    }
  }
  return asked;
}
