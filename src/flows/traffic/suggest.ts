/** NetworkPolicies that allow what was observed in one namespace: one for each workload, by labels. */
import type { LabelSelector } from '../../api/index.ts';
import type { ManifestObject } from '../../manifests/documents.ts';
import { isPhysical } from '../../model/addressing/physical.ts';
import type { Flow, FlowEnd } from '../../model/flows/flow.ts';
import type { PolicyPeer, Protocol } from '../../model/kubernetes/kubernetes.ts';
import { compare } from '../../model/precedence.ts';
import { isInRanges, parseCidr, type Range } from '../../net/cidr.ts';
import type { Direction } from '../../northbound/policy-view.ts';
import { namespaceLabel } from '../../preview/policy-verdict.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import { dnsService } from '../../topology/services/dns-service.ts';
import { serviceRoutes } from '../../topology/services/services.ts';
import { type Coverage, gapsOf, isItself, isOwnNode, type Observation, portText, some } from './observation.ts';
import { backendsOf } from './obstacles.ts';
import { mostPublicAddresses, Rules } from './rules.ts';
import { type Selected, Selectors } from './selectors.ts';
import { type Known, type Labels, partyName, podEnd } from './workloads.ts';

/** What to suggest. */
export interface SuggestOptions {
  readonly namespace: string;
  /** Also allow what was dropped because no rule allowed it. */
  readonly includeDropped?: boolean | undefined;
  /** Add a policy that isolates all pods of the namespace. */
  readonly defaultDeny?: boolean | undefined;
}

/** The outcome of {@link suggest}. */
export interface Suggestion {
  readonly policies: readonly ManifestObject[];
  readonly watched: Coverage;
  /** What the policies do not allow although it was observed, what they allow beyond it, and what the watch may have missed. */
  readonly notes: readonly string[];
}

/** Each note, given the list of what it is about. */
const notes = {
  unlabelled: (all: string) => `Not allowed: connections of ${all}, whose pods share no lasting label. Give them one.`,
  hidden: (all: string) =>
    `Not allowed: connections of ${all} with pods or Services that you may not know. Ask an admin to run this command.`,
  nameless: (all: string) => `Not allowed: connections with ${all}, addresses of pods whose names are not known.`,
  service: (all: string) => `Not allowed: connections to ${all}, whose endpoints are not known here.`,
  protocol: (all: string) => `Not allowed: ${all}. A NetworkPolicy knows only TCP, UDP and SCTP; use a SecurityGroup.`,
  dropped: (all: string) =>
    `Not allowed: ${all}, which was dropped during the watch. Add --include-dropped to allow it.`,
  denied: (all: string) => `Not allowed: ${all}. No NetworkPolicy can allow what dropped it.`,
  idle: (all: string) => `No policy for ${all}: no connection to allow was seen. Default deny cuts these pods off.`,
  ownNode: (all: string) =>
    `No rule for connections to ${all} from the pod's own node, which always pass. They are no probes: if they can come through other nodes, as to a NodePort, add these.`,
  twins: (all: string) => `Allows more: no label tells apart ${all}.`,
  wide: (all: string) =>
    `Allows the whole internet for ${all}: more than ${mostPublicAddresses} public addresses were seen.`,
  nodes: (all: string) => `Names ${all} by address. Add the other nodes if the peer can move there.`,
  outside: (all: string) =>
    `Names ${all} by address. If the addresses change, use domainNames in a ClusterNetworkPolicy or widen the block.`,
} as const;

/** @param known the cluster's objects, as far as there are any: they have the pods and endpoints that no flow names */
export const suggest = (observation: Observation, known: Known, options: SuggestOptions): Suggestion =>
  new Draft(observation, known, options).result();

const denyName = 'suggested-default-deny';

type Policy = Selected & Readonly<Record<Direction, Rules>>;

class Draft {
  readonly #known: Known;
  readonly #options: SuggestOptions;
  readonly #watched: Coverage;
  readonly #selectors = new Selectors();
  /** By selector. */
  readonly #policies = new Map<string, Policy>();
  readonly #notes = new Map<keyof typeof notes, Set<string>>();
  /** The keys of the namespace's workloads that have a policy or a note. */
  readonly #seen = new Set<string>();
  readonly #pods: readonly FlowEnd[];
  readonly #podRanges: readonly Range[];

  constructor(observation: Observation, known: Known, options: SuggestOptions) {
    const { world } = known;
    this.#known = known;
    this.#options = options;
    this.#watched = observation.coverage;
    this.#pods = world.all('Pod').flatMap((key) => podEnd(known, key) ?? []);
    this.#podRanges = world
      .all('Subnet')
      .map((name) => world.get('Subnet', name)!)
      .flatMap((subnet) => (isPhysical(subnet) || !this.#isUsed(subnet.meta.name) ? [] : subnet.spec.cidrs))
      .flatMap((text) => parseCidr(text) ?? []);
    const flows = observation.connections.map(({ flow }) => flow);
    for (const end of [...flows.flatMap(({ from, to }) => [from, to]), ...this.#pods])
      if (end.kind === 'Pod') this.#selectors.add(end);
    const widened = new Set<string>();
    for (const flow of flows.filter((each) => this.#isWanted(each)))
      for (const each of this.#toAllEndpoints(flow, widened)) this.#allow(each);
  }

  result(): Suggestion {
    const { namespace, defaultDeny } = this.#options;
    const names = new Set([denyName]);
    const policies = [...this.#policies]
      .sort(([a, left], [b, right]) => compare(left.name, right.name) || compare(a, b))
      .map(([, policy]) => {
        const rules = { ...this.#rulesOf(policy, 'ingress'), ...this.#rulesOf(policy, 'egress') };
        return networkPolicy(namespace, freeName(policy.name, names), policy.selector, rules);
      });
    for (const pod of this.#pods)
      if (this.#isOwn(pod) && !this.#seen.has(this.#selectors.keyOf(pod))) this.#note('idle', partyName(pod));
    const said = Object.entries(notes).flatMap(([kind, sentence]) => {
      const about = this.#notes.get(kind as keyof typeof notes);
      return about ? [sentence(some([...about].sort(), 5))] : [];
    });
    return {
      policies: [...policies, ...(defaultDeny ? [networkPolicy(namespace, denyName, {}, {})] : [])],
      watched: this.#watched,
      notes: [...said, ...gapsOf(this.#watched)],
    };
  }

  #rulesOf(policy: Policy, direction: Direction): object {
    const { rules, wide } = policy[direction].result();
    for (const port of wide) this.#note('wide', `${direction} of ${policy.name} on ${port}`);
    const side = direction === 'ingress' ? 'from' : 'to';
    return rules.length === 0 ? {} : { [direction]: rules.map(({ peers, ports }) => ({ [side]: peers, ports })) };
  }

  /** Whether a Subnet is in a Vpc of the namespace. In other Vpcs, its addresses may be those of hosts outside. */
  #isUsed(subnet: string): boolean {
    const { world } = this.#known;
    const vpcOf = (name: string) => world.get('Subnet', name)?.spec.vpc;
    return world
      .all('Share')
      .map((key) => world.get('Share', key)!)
      .some((share) => share.namespace === this.#options.namespace && vpcOf(share.subnet) === vpcOf(subnet));
  }

  #isOwn({ kind, namespace }: FlowEnd): boolean {
    return kind === 'Pod' && namespace === this.#options.namespace;
  }

  #isWanted(flow: Flow): boolean {
    const { from, to, verdict, cause, protocol, port } = flow;
    if (!this.#isOwn(from) && !this.#isOwn(to)) return false;
    const receiver = this.#known.world.get('Pod', `${to.namespace}/${to.name}`);
    if (isOwnNode(from, to.node ?? receiver?.node)) {
      if (receiver && !receiver.probePorts?.includes(port ?? 0))
        this.#note('ownNode', `${partyName(to)} ${portText(flow)}`);
      return false;
    }
    // Through a Service, the next connection of a pod to itself may reach another pod of its workload.
    if (isItself(flow) && !(flow.service && from.kind === 'Pod')) return false;
    const text = `${partyName(from)} → ${partyName(to)} ${portText(flow)}`;
    if (verdict === 'Dropped' && cause !== 'NoRuleAllows') this.#note('denied', text);
    else if (verdict === 'Dropped' && !this.#options.includeDropped) this.#note('dropped', text);
    else if (protocol === 'ICMP' || protocol === 'Other' || !port) this.#note('protocol', text);
    else return true;
    return false;
  }

  /** A client of a Service may get any of its endpoints next time. @param done the clients and Services for which that was considered */
  #toAllEndpoints(flow: Flow, done: Set<string>): readonly Flow[] {
    const backends = backendsOf(this.#known, flow) ?? [];
    if (backends.length === 0) return [flow];
    const observed = flow.to.kind === 'Service' ? [] : [flow];
    const key = JSON.stringify([partyName(flow.from), flow.service, flow.protocol]);
    if (done.size === done.add(key).size) return observed;
    const others = backends.map(({ pod, address, port }): Flow => {
      const known = pod && podEnd(this.#known, `${pod.namespace}/${pod.name}`, address);
      const isUnread = pod && !this.#known.world.get('Pod', `${pod.namespace}/${pod.name}`);
      return { ...flow, port, to: known ?? { kind: 'Address', address, ...(isUnread ? { hidden: true } : {}) } };
    });
    return [...observed, ...others];
  }

  #allow(flow: Flow): void {
    const { from, to } = flow;
    const [protocol, port] = [flow.protocol as Protocol, flow.port!];
    const [sender, receiver] = [this.#policyOf(from), this.#policyOf(to)];
    const source = receiver && this.#peer(from, to);
    if (source) receiver.ingress.allow(source, protocol, port);
    if (!sender) return;
    // Clients keep answers for a while, so the watch may have seen no query.
    const dns = this.#dns();
    for (const each of dns.ports) sender.egress.allow(dns.peer, each.protocol, each.port);
    const isUnknown = to.kind === 'Service' || to.hidden;
    const isServer = `${flow.service?.namespace}/${flow.service?.name}` === dnsService(this.#known.world);
    const isQuery = dns.ports.some((each) => each.protocol === protocol && each.port === port);
    if (isQuery && (isUnknown || (isServer && dns.isExact && to.kind === 'Pod'))) return;
    const target = this.#peer(to, from);
    if (!target) return;
    // A long answer comes over TCP.
    for (const each of port === 53 && protocol === 'UDP' ? (['UDP', 'TCP'] as const) : [protocol])
      sender.egress.allow(target, each, port);
  }

  /** The policy of a pod of the namespace. */
  #policyOf(end: FlowEnd): Policy | undefined {
    if (!this.#isOwn(end)) return undefined;
    this.#seen.add(this.#selectors.keyOf(end));
    const selected = this.#selected(end);
    const empty = (): Policy => ({ ...selected!, ingress: new Rules(), egress: new Rules() });
    return selected && getOrCreate(this.#policies, JSON.stringify(selected.selector), empty);
  }

  #selected(pod: FlowEnd): Selected | undefined {
    const selected = this.#selectors.of(pod);
    if (!selected) this.#note('unlabelled', partyName(pod));
    for (const twin of selected?.twins ?? []) this.#note('twins', [partyName(pod), twin].sort().join(' and '));
    return selected;
  }

  /** The other end as a peer, or as an address; `undefined`, with a note, if no rule can name it. */
  #peer(end: FlowEnd, own: FlowEnd): PolicyPeer | string | undefined {
    if (end.kind === 'Pod') {
      const selected = this.#selected(end);
      return selected && this.#podPeer(end.namespace ?? '', selected.selector);
    }
    if (end.hidden) this.#note('hidden', partyName(own));
    else if (end.kind === 'Service') this.#note('service', partyName(end));
    else if (end.kind === 'Address' && isInRanges(this.#podRanges, end.address)) this.#note('nameless', end.address);
    else {
      this.#note(end.kind === 'Node' ? 'nodes' : 'outside', partyName(end));
      return end.address;
    }
    return undefined;
  }

  #podPeer(namespace: string, podSelector: LabelSelector): PolicyPeer {
    if (namespace === this.#options.namespace) return { podSelector };
    return { namespaceSelector: { matchLabels: { [namespaceLabel]: namespace } }, podSelector };
  }

  /** The cluster's DNS server by its Service. If that can't be read, it is CoreDNS as every usual cluster has it. */
  #dns(): { peer: PolicyPeer; ports: readonly { protocol: Protocol; port: number }[]; isExact: boolean } {
    const { world, objects } = this.#known;
    const key = dnsService(world);
    const selector = objects.get(`Service/${key}`)?.spec?.selector as Labels | undefined;
    const routes = world.derive(serviceRoutes, key).filter(({ port }) => port === 53);
    const port = routes[0]?.cluster[0]?.port ?? 53;
    return {
      peer: this.#podPeer(key.split('/')[0]!, { matchLabels: selector ?? { 'k8s-app': 'kube-dns' } }),
      ports: (['UDP', 'TCP'] as const).map((protocol) => ({ protocol, port })),
      isExact: selector !== undefined,
    };
  }

  #note(kind: keyof typeof notes, about: string): void {
    getOrCreate(this.#notes, kind, () => new Set<string>()).add(about);
  }
}

/** A name that Kubernetes accepts and that no earlier policy has. */
function freeName(workload: string, taken: Set<string>): string {
  const words = `suggested-${workload}`.toLowerCase().slice(0, 200);
  const plain = words.replace(/[^a-z0-9]+/g, '-').replace(/-$/, '');
  let name = plain;
  for (let number = 2; taken.has(name); number++) name = `${plain}-${number}`;
  taken.add(name);
  return name;
}

const networkPolicy = (namespace: string, name: string, podSelector: LabelSelector, rules: object): ManifestObject => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name, namespace },
  spec: { podSelector, policyTypes: ['Ingress', 'Egress'], ...rules },
});
