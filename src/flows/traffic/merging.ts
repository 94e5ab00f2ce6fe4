/** Puts suggested rules into NetworkPolicies so that applying them replaces no other policy and removes no rule. */
import type { LabelSelector } from '../../api/index.ts';
import type { ManifestObject } from '../../manifests/documents.ts';
import { lastApplied } from '../../manifests/server/client-side.ts';
import { except, type Fields, isFields } from '../../manifests/server/shape.ts';
import type { PolicyPeer, PolicyPort } from '../../model/kubernetes/kubernetes.ts';
import type { PolicyRule } from '../../model/kubernetes/network-policy-facts.ts';
import { equal } from '../../store/equal.ts';
import type { Known } from './workloads.ts';

/** The rules for one selector. */
export interface Wanted {
  readonly name: string;
  readonly selector: LabelSelector;
  readonly ingress: readonly PolicyRule[];
  readonly egress: readonly PolicyRule[];
}

const PREFIX = 'suggested-';

/** The policies, with all those of earlier runs: a tool that prunes would delete what the output lacks. */
export function merged(
  { world, objects }: Known,
  namespace: string,
  wanted: readonly Wanted[],
): readonly ManifestObject[] {
  const earlier = world
    .all('NetworkPolicy')
    .filter((key) => key.startsWith(`${namespace}/${PREFIX}`))
    .map((key) => world.get('NetworkPolicy', key)!);
  const policies = new Map(
    earlier.map(({ meta: { name } }) => [name, asWritten(objects.get(`NetworkPolicy/${namespace}/${name}`)!)]),
  );
  for (const { name: workload, selector, ingress, egress } of wanted) {
    const same = earlier.find((each) => each.ingress && each.egress && equal(each.podSelector, selector));
    const name = same?.meta.name ?? freeName(workload, policies);
    const empty = { podSelector: selector, policyTypes: ['Ingress', 'Egress'] };
    const policy =
      policies.get(name) ?? asWritten({ kind: 'NetworkPolicy', metadata: { name, namespace }, spec: empty });
    const spec = { ...policy.spec };
    for (const [direction, side, rules] of [
      ['ingress', 'from', ingress],
      ['egress', 'to', egress],
    ] as const) {
      const added = missing(rules, same?.[direction] ?? []).map(({ peers, ports }) => ({ [side]: peers, ports }));
      if (added.length > 0) spec[direction] = [spec[direction] ?? [], added].flat();
    }
    policies.set(name, { ...policy, spec });
  }
  // kubectl applies them in this order, and the default deny must find the others in place.
  const isForAll = ({ spec }: ManifestObject): number => Number(equal(spec?.podSelector, {}));
  return [...policies.values()]
    .sort((a, b) => isForAll(a) - isForAll(b))
    .map((policy) => ({ ...policy, spec: inOrder(policy.spec) as Fields }));
}

/** These keys come first, and all others follow by the alphabet. */
const firstKeys: readonly string[] = [
  'namespaceSelector',
  'podSelector',
  'policyTypes',
  'ingress',
  'matchLabels',
  'from',
  'to',
  'protocol',
  'port',
];

/** The API server returns keys in another order, which would make the output of a second run differ. */
function inOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inOrder);
  if (!isFields(value)) return value;
  const keys = new Set([...firstKeys.filter((key) => key in value), ...Object.keys(value).sort()]);
  return Object.fromEntries([...keys].map((key) => [key, inOrder(value[key])]));
}

/** Without what the API server and kubectl add. */
function asWritten({
  kind,
  metadata: { name, namespace = '', labels, annotations },
  spec = {},
}: ManifestObject): ManifestObject {
  const own = except(isFields(annotations) ? annotations : {}, lastApplied);
  const metadata = {
    name,
    namespace,
    ...(labels && { labels }),
    ...(Object.keys(own).length > 0 && { annotations: own }),
  };
  return { apiVersion: 'networking.k8s.io/v1', kind, metadata, spec };
}

/** The rules without the peers that have all their ports already. */
function missing(rules: readonly PolicyRule[], present: readonly PolicyRule[]): readonly PolicyRule[] {
  const has = (peer: PolicyPeer, port: PolicyPort): boolean =>
    present.some(
      ({ peers, ports }) => peers.some((each) => isSame(each, peer)) && ports.some((each) => includes(each, port)),
    );
  return rules
    .map(({ peers, ports }) => ({ ports, peers: peers.filter((peer) => !ports.every((port) => has(peer, port))) }))
    .filter(({ peers }) => peers.length > 0);
}

const isSame = (a: PolicyPeer, b: PolicyPeer): boolean =>
  a.ipBlock ? a.ipBlock.cidr === b.ipBlock?.cidr && equal(a.ipBlock.except ?? [], b.ipBlock.except ?? []) : equal(a, b);

const includes = (wide: PolicyPort, { protocol, port, endPort }: PolicyPort): boolean =>
  wide.protocol === protocol &&
  Number(wide.port) <= Number(port) &&
  Number(endPort ?? port) <= Number(wide.endPort ?? wide.port);

/** A name that Kubernetes accepts and that no other policy has. */
function freeName(workload: string, taken: ReadonlyMap<string, unknown>): string {
  const words = `${PREFIX}${workload}`.toLowerCase().slice(0, 200);
  const plain = words.replace(/[^a-z0-9]+/g, '-').replace(/-$/, '');
  let name = plain;
  for (let number = 2; taken.has(name); number++) name = `${plain}-${number}`;
  return name;
}
