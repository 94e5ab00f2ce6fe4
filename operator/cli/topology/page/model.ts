/** The server's data with an index by key, such as `subnet/web`, and its problems. */
import type {
  EgressEntry,
  FloatingEntry,
  GatewayEntry,
  NodeEntry,
  OtherEntry,
  PeeringEntry,
  Picture,
  PlanChange,
  PlanOverlay,
  Problem,
  ProviderNetworkEntry,
  SubnetEntry,
  VpcEntry,
  WorkloadEntry,
} from '../../../../src/explain/page/topology-data.ts';
import type { EgressPath } from '../../../../src/topology/egress-table/paths.ts';
import { esc, type Severity, severities, sum } from './format.ts';

/** What the page adds to an entry. `title` is its kind, as users write it. */
type Keyed<Role extends string, T> = T & {
  readonly role: Role;
  readonly key: string;
  readonly title: string;
  readonly namespace?: string;
  readonly problem?: Problem;
};

export type Subnet = Keyed<'subnet', SubnetEntry>;
export type Gateway = Keyed<'gateway', GatewayEntry>;
export type Vpc = Keyed<'vpc', VpcEntry>;
export type Node = Keyed<'node', NodeEntry>;
export type Physical = Keyed<'physical', ProviderNetworkEntry>;
export type Peering = Keyed<'peering', PeeringEntry>;
export type Egress = Keyed<'egress', EgressEntry>;
export type Floating = Keyed<'floating', FloatingEntry>;
/** `waiting`: how many of its pods have no address. */
export type Workload = Keyed<'workload', WorkloadEntry & { readonly waiting: number }>;
export type Pod = Keyed<
  'pod',
  {
    readonly name: string;
    readonly node: string;
    readonly addresses: readonly string[];
    /** Why it has no address. */
    readonly reason: string | undefined;
    readonly subnet: string;
    /** The key of its workload. */
    readonly workload: string;
    /** Absent: that of its Subnet. */
    readonly egress: readonly EgressPath[] | undefined;
  }
>;
export type Thing =
  | Subnet
  | Gateway
  | Vpc
  | Node
  | Physical
  | Workload
  | Pod
  | Peering
  | Egress
  | Floating
  | Keyed<'other', OtherEntry>;

/** Objects of one kind with the same message. */
export interface ProblemGroup extends Problem {
  readonly things: Thing[];
  /** Pods that do not start because of it. */
  waiting: number;
}

/** The Subnets of a Vpc that leave the same way. */
export interface Lane {
  readonly id: string;
  readonly vpc: string;
  readonly through: EgressPath['through'];
  readonly gateways: readonly Gateway[];
  readonly subnets: readonly Subnet[];
  /** The Egresses and floating addresses that use its Gateways. */
  readonly passages: readonly (Egress | Floating)[];
}

/** Kinds whose keys begin with their role. */
const roles: ReadonlyMap<string, string> = new Map(
  Object.entries({ Subnet: 'subnet', Gateway: 'gateway', Vpc: 'vpc', Node: 'node', ProviderNetwork: 'physical' }),
);

/** The key of an object of any kind. */
export function keyOf({ kind, namespace = '', name }: Pick<PlanChange, 'kind' | 'namespace' | 'name'>): string {
  if (kind === 'Pod') return `pod/${namespace}/${name}`;
  return roles.has(kind) ? `${roles.get(kind)}/${name}` : `other/${kind}/${namespace}/${name}`;
}

/** The objects of a picture, with or without those of its plan. */
export class Model {
  readonly picture: Picture;
  readonly plan: PlanOverlay | undefined;
  readonly changes: ReadonlyMap<string, PlanChange>;
  /** Everything but pods. */
  readonly things = new Map<string, Thing>();
  readonly pods = new Map<string, Pod>();
  /** Those of type Overlay, which are the rows of the picture. */
  readonly subnets: readonly Subnet[];
  readonly gateways: readonly Gateway[];
  readonly vpcs: readonly Vpc[];
  readonly peerings: readonly Peering[];
  readonly problems: readonly ProblemGroup[];
  readonly #passages: readonly (Egress | Floating)[];
  /** Keys of what a plan changes, and of the pods, workloads and Subnets that notice it. */
  readonly #touched: ReadonlySet<string>;
  readonly #workloads = new Map<string, Workload[]>();
  readonly #problemOf: ReadonlyMap<string, ProblemGroup>;

  constructor(picture: Picture, plan: PlanOverlay | undefined) {
    this.picture = picture;
    this.plan = plan;
    this.changes = new Map(plan?.changes.map((change) => [keyOf(change), change]));
    const add = (thing: Thing) => this.things.set(thing.key, thing);
    const keyed = <Role extends string, T extends { readonly name: string }>(role: Role, title: string, entry: T) => ({
      ...entry,
      role,
      title,
      key: `${role}/${entry.name}`,
    });
    /** The entries of a kind, and after them those that the plan adds or changes. */
    const planned = <T extends { readonly name: string }>(kind: string, now: readonly T[], then: readonly T[] = []) => {
      const all = [...now, ...then.filter((entry) => this.changes.has(keyOf({ ...entry, kind })))];
      return all.map((entry) => ({ ...entry, title: kind, key: keyOf({ ...entry, kind }) }));
    };
    const after = plan?.after;
    const claims = (picture.claims ?? []).map((claim) => ({ ...claim, kind: 'VpcClaim' }));
    for (const entry of [...picture.others, ...claims])
      add({ ...entry, role: 'other', title: entry.kind, key: keyOf(entry) });
    for (const entry of picture.nodes) add(keyed('node', 'Node', entry));
    for (const entry of planned('ProviderNetwork', picture.providerNetworks, after?.providerNetworks))
      add({ ...entry, role: 'physical' });
    for (const entry of planned('Vpc', picture.vpcs, after?.vpcs)) add({ ...entry, role: 'vpc' });
    for (const entry of planned('VpcPeering', picture.peerings, after?.peerings)) add({ ...entry, role: 'peering' });
    for (const entry of planned('Egress', picture.egresses, after?.egresses)) add({ ...entry, role: 'egress' });
    for (const entry of planned('IP', picture.floatingAddresses, after?.floatingAddresses))
      add({ ...entry, role: 'floating' });
    for (const entry of picture.gateways) add(keyed('gateway', 'Gateway', entry));
    for (const entry of picture.subnets) add(keyed('subnet', 'Subnet', entry));
    for (const entry of after?.workloads ?? picture.workloads) this.#addWorkload(entry);
    for (const [key, { kind, namespace = '', name, object, set }] of this.changes) {
      const entry = object ?? set;
      if (entry) add('cidrs' in entry ? keyed('subnet', kind, entry) : keyed('gateway', kind, entry));
      else if (!this.get(key)) add({ role: 'other', title: kind, key, kind, namespace, name });
    }
    const noticing = (plan?.pods ?? []).flatMap((name) => this.named('pod', name) ?? []);
    this.#touched = new Set([
      ...this.changes.keys(),
      ...noticing.flatMap(({ key, workload, subnet }) => [key, workload, `subnet/${subnet}`]),
    ]);
    const all = [...this.things.values()];
    this.peerings = all.filter((each) => each.role === 'peering');
    this.#passages = all.filter((each) => each.role === 'egress' || each.role === 'floating');
    this.vpcs = this.#besideTheirPeers(all.filter((each) => each.role === 'vpc'));
    this.subnets = all.filter((each) => each.role === 'subnet').filter(({ type }) => type === 'Overlay');
    this.gateways = all.filter((each) => each.role === 'gateway');
    this.problems = this.#groupProblems();
    this.#problemOf = new Map(this.problems.flatMap((group) => group.things.map(({ key }) => [key, group] as const)));
  }

  get(key: string): Thing | undefined {
    return this.things.get(key) ?? this.pods.get(key);
  }

  /** An object by its role and name. */
  named<Role extends Thing['role']>(role: Role, name: string | undefined): Extract<Thing, { role: Role }> | undefined {
    return this.get(`${role}/${name}`) as Extract<Thing, { role: Role }> | undefined;
  }

  workloadsOf(subnet: string): readonly Workload[] {
    return this.#workloads.get(subnet) ?? [];
  }

  /** The workloads with the pods that use an Egress or a floating address, each with those pods alone. */
  workloadsUsing(passage: Egress | Floating): readonly Workload[] {
    const [kind, name] = passage.role === 'egress' ? ['Egress', passage.name] : ['IP', fullName(passage)];
    return [...this.#workloads.values()].flat().flatMap((workload) => {
      const paths = new Map(Object.entries(workload.egress ?? {}));
      if (paths.size === 0) return [];
      const pods = workload.pods.filter(([pod]) =>
        paths.get(pod)?.some(({ by }) => by.kind === kind && by.name === name),
      );
      return pods.length === 0 ? [] : [{ ...workload, pods, waiting: 0 }];
    });
  }

  peeringsOf(vpc: string | undefined): readonly Peering[] {
    return this.peerings.filter((each) => each.vpc === vpc || (each.peer === vpc && each.cluster === undefined));
  }

  isTouched(key: string): boolean {
    return this.#touched.has(key);
  }

  problemOf(key: string): ProblemGroup | undefined {
    return this.#problemOf.get(key);
  }

  severityOf(key: string): Severity | undefined {
    return this.problemOf(key)?.severity;
  }

  /** The External Subnet of a Gateway. A Gateway may name one that does not exist. */
  outsideOf(gateway: string): Subnet | undefined {
    return this.named('subnet', this.named('gateway', gateway)?.subnet);
  }

  /** A button that selects an object; only text if the picture lacks the object. */
  link(key: string, text?: string): string {
    const thing = this.get(key);
    if (!thing) return esc(text ?? key.split('/').at(-1));
    return `<button class="link" data-k="${esc(key)}">${esc(text ?? thing.name)}</button>`;
  }

  /** The lanes of a Vpc: Gateways first, also those that no Subnet uses, then the nodes, then Subnets that nothing leaves. */
  lanes(vpc: string): readonly Lane[] {
    const found = new Map<string, Lane & { readonly subnets: Subnet[]; readonly passages: (Egress | Floating)[] }>();
    const lane = (through: Lane['through'], names: readonly string[]) => {
      const id = `${vpc}:${through === 'gateways' ? names.join('+') : through === 'node' ? 'Distributed' : 'None'}`;
      const gateways = names.flatMap((name) => this.named('gateway', name) ?? []);
      const present = found.get(id) ?? { id, vpc, through, gateways, subnets: [], passages: [] };
      found.set(id, present);
      return present;
    };
    const subnets = this.subnets.filter((each) => each.vpc === vpc).sort((a, b) => a.name.localeCompare(b.name));
    for (const subnet of subnets) lane(subnet.egress.path.through, subnet.egress.gateways).subnets.push(subnet);
    for (const each of this.#passages) {
      const own = each.role === 'egress' ? each.vpc : this.named('gateway', each.gateway)?.vpc;
      if (own === vpc) lane('gateways', gatewaysOf(each)).passages.push(each);
    }
    const used = new Set([...found.values()].flatMap(({ gateways }) => gateways.map(({ name }) => name)));
    for (const { name } of this.gateways.filter((each) => each.vpc === vpc))
      if (!used.has(name)) lane('gateways', [name]);
    const rank = ({ through }: Lane) => ['gateways', 'node', 'physical', 'nothing'].indexOf(through);
    return [...found.values()].sort((a, b) => rank(a) - rank(b) || a.id.localeCompare(b.id));
  }

  /** In their order, but each Vpc is followed by its peers. */
  #besideTheirPeers(vpcs: readonly Vpc[]): readonly Vpc[] {
    const sorted = new Set<Vpc>();
    for (const vpc of vpcs) {
      sorted.add(vpc);
      for (const { vpc: one, peer } of this.peeringsOf(vpc.name).filter(({ cluster }) => cluster === undefined))
        for (const each of [one, peer].flatMap((name) => this.named('vpc', name) ?? [])) sorted.add(each);
    }
    return [...sorted];
  }

  #addWorkload(entry: WorkloadEntry): void {
    const { namespace, subnet } = entry;
    const key = `workload/${namespace}/${entry.name}`;
    const waiting = entry.pods.filter(([, , , , reason]) => reason).length;
    const workload: Workload = { ...entry, role: 'workload', title: entry.kind, key, waiting };
    this.things.set(key, workload);
    this.#workloads.set(subnet, [...this.workloadsOf(subnet), workload]);
    const paths = new Map(Object.entries(entry.egress ?? {}));
    for (const [name, node, ipv4, ipv6, reason] of entry.pods) {
      const pod = { name, namespace, node, reason, subnet, key: `pod/${namespace}/${name}`, workload: key };
      const addresses = [ipv4, ipv6].filter(Boolean);
      this.pods.set(pod.key, { ...pod, role: 'pod', title: 'Pod', addresses, egress: paths.get(name) });
    }
  }

  /** A pod without an address makes the problem of its Subnet a broken one. */
  #groupProblems(): readonly ProblemGroup[] {
    const groups = new Map<string, ProblemGroup>();
    for (const thing of this.things.values()) {
      if (!thing.problem) continue;
      const waiting = thing.role === 'subnet' ? sum(this.workloadsOf(thing.name), (each) => each.waiting) : 0;
      const severity = waiting > 0 ? 'broken' : thing.problem.severity;
      const id = `${thing.title} ${severity} ${thing.problem.message}`;
      const group = groups.get(id) ?? { ...thing.problem, severity, things: [], waiting: 0 };
      group.things.push(thing);
      group.waiting += waiting;
      groups.set(id, group);
    }
    return [...groups.values()].sort(
      (a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity) || b.since.localeCompare(a.since),
    );
  }
}

/** `namespace/name`, or the name alone. */
export const fullName = ({ namespace, name }: Thing): string => (namespace ? `${namespace}/${name}` : name);

export const gatewaysOf = (passage: Egress | Floating): readonly string[] =>
  passage.role === 'egress' ? passage.gateways : passage.gateway === undefined ? [] : [passage.gateway];

/** The node that carries a Gateway. */
export const activeNode = (gateway: Gateway | undefined): string | undefined =>
  gateway?.nodes.find(({ state }) => state === 'Active')?.name;
