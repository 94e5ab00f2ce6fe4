/** Gives names to what a node saw: the ends of the connection, the Service that was called, and who decided. */

import { type AskedPort, joinAddresses, podAcross, podAt, serviceAt } from '../explain/trace/ends.ts';
import { shownInterface } from '../explain/trace/interfaces.ts';
import type { Inputs } from '../model/facts.ts';
import type { Flow, FlowDecider, FlowEnd } from '../model/flows/flow.ts';
import { digestOf, type Mark, readMark, type Sighting } from '../model/flows/sightings.ts';
import { hairpinAddresses, linkEnds } from '../net/internal-ranges.ts';
import { foreignPodAt } from '../preview/hybrid.ts';
import { splitOwner } from '../reconcile/output.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import type { World } from '../store/store.ts';
import { presentPodKey } from '../topology/addressing/ip.ts';
import { domainNames, learnedAddresses } from '../topology/names/learned-addresses.ts';
import { ipIsolatedBy } from '../topology/policies/pod-set-members.ts';
import { entryPointAddresses, exposedAtNodePort, serviceWithNodePort } from '../topology/services/node-entry-points.ts';
import { addressesOfService } from '../topology/services/services.ts';

/** A connection as one of its ends saw it. */
export interface Half {
  /** The same for both halves. */
  readonly key: string;
  readonly side: 'ingress' | 'egress';
  readonly flow: Flow;
  /** Whether the other end is a pod whose node sees the connection too. */
  readonly hasOther: boolean;
  /** The reporting node, if a virtual machine receives the connection. While the machine migrates, both of its nodes get each packet. */
  readonly machineNode?: string;
}

/** An end, and the key of its IP if it is a pod. */
interface Found {
  readonly end: FlowEnd;
  readonly ip?: string;
}

const protocols = new Map<number, Flow['protocol']>([
  [1, 'ICMP'],
  [6, 'TCP'],
  [17, 'UDP'],
  [58, 'ICMP'],
  [132, 'SCTP'],
]);

/** The kinds whose objects marks name. */
const marked = ['Vpc', 'Subnet', 'NetworkPolicy', 'SecurityGroup', 'ClusterNetworkPolicy'] as const;

/** Milliseconds for which lists of the whole cluster are used again. A flood must not cost one for each packet. */
const LISTS_MS = 500;

/** Names sightings. It remembers what is costly to look up. */
export class Naming {
  readonly #world: World<Inputs>;
  /** `Kind/key` by its digest. A deleted policy stays for a while: its last packets are still on their way. */
  readonly #objects = new Map<string, string>();
  readonly #digested = new Set<string>();
  /** Names by address, for each kind of list. */
  #lists = new Map<string, ReadonlyMap<string, string>>();
  /** Several Services may share an address. */
  #services: Map<string, string[]> | undefined;
  #listedAt = 0;
  /** What holds for one report. */
  #ends = new Map<string, Found>();
  #hasDigested = false;

  constructor(world: World<Inputs>) {
    this.#world = world;
  }

  /** The halves in one report of a node. It leaves out what has no pod at either end. */
  halves(node: string, sightings: readonly Sighting[], now: number): readonly Half[] {
    if (now - this.#listedAt > LISTS_MS) [this.#lists, this.#services, this.#listedAt] = [new Map(), undefined, now];
    [this.#ends, this.#hasDigested] = [new Map(), false];
    return sightings.flatMap((sighting) => this.#half(node, sighting) ?? []);
  }

  #half(node: string, sighting: Sighting): Half | undefined {
    const { source, sourcePort, destination, port, called, calledPort } = sighting;
    const mark = readMark(sighting.mark);
    const vpc = mark && this.#object(mark.vpc)?.key;
    if (!mark || vpc === undefined) return undefined;
    const protocol = protocols.get(sighting.protocol) ?? 'Other';
    const found = this.#end(node, vpc, destination);
    const owner = found.end.kind === 'Service' ? this.#service(vpc, destination, { protocol, port }) : undefined;
    const to: Found = owner === undefined ? found : { end: { ...found.end, ...named(owner) } };
    // A pod that reaches itself through its Service.
    const isHairpin = source === hairpinAddresses.ipv4 || source === hairpinAddresses.ipv6;
    const from = isHairpin ? to : this.#end(node, vpc, source);
    if (from.ip === undefined && to.ip === undefined) return undefined;
    const hasPorts = protocol !== 'ICMP' && protocol !== 'Other';
    const [subject, other] = mark.direction === 'egress' ? [from, to] : [to, from];
    const service =
      called === undefined || mark.direction === 'ingress'
        ? undefined
        : (this.#service(vpc, called, { protocol, port: calledPort }) ??
          this.#nodePort(vpc, called, protocol, calledPort));
    const flow: Flow = {
      time: new Date(sighting.time).toISOString(),
      from: from.end,
      to: to.end,
      protocol,
      ...(hasPorts ? { port, sourcePort } : {}),
      ...(service === undefined ? {} : { service: { ...named(service), address: called!, port: calledPort! } }),
      verdict: mark.outcome === 'Allowed' ? 'Allowed' : 'Dropped',
      decidedBy: this.#deciders(mark, subject, to.end),
      ...(mark.outcome === 'Allowed' ? {} : { cause: mark.outcome }),
    };
    const key = [from.ip, from.end.address, sourcePort, to.ip, destination, port, sighting.protocol].join(' ');
    if (sighting.wasOpen)
      return {
        key,
        side: mark.direction,
        flow: { ...flow, decidedBy: [], wasOpen: true, socketOf: mark.direction === 'egress' ? 'from' : 'to' },
        hasOther: false,
      };
    const endsHere = mark.direction === 'egress' && mark.outcome !== 'Allowed';
    const half = { key, side: mark.direction, flow, hasOther: other.ip !== undefined && !endsHere };
    const receiver = mark.direction === 'ingress' ? this.#world.get('IP', to.ip ?? '') : undefined;
    return receiver?.spec.target?.kind === 'VirtualMachine' ? { ...half, machineNode: node } : half;
  }

  #deciders({ outcome, direction, owner }: Mark, subject: Found, to: FlowEnd): readonly FlowDecider[] {
    const decider = (kind: string, key: string): FlowDecider => ({ kind, ...named(key), direction });
    if (outcome === 'NoService' || outcome === 'SourceRanges')
      return to.kind === 'Service' ? [decider('Service', `${to.namespace}/${to.name}`)] : [];
    if (outcome === 'NoRuleAllows') {
      const ip = this.#world.get('IP', subject.ip ?? '');
      return ip ? ipIsolatedBy(this.#world, ip, direction).map(([kind, key]) => decider(kind, key)) : [];
    }
    const object = this.#object(owner);
    // A Subnet logs what no policy is about.
    return !object || (object.kind === 'Subnet' && outcome === 'Allowed') ? [] : [decider(object.kind, object.key)];
  }

  /** `undefined` for an owner of another kind, such as the node whose probes pass all policies. */
  #object(digest: string): { readonly kind: string; readonly key: string } | undefined {
    if (!this.#objects.has(digest) && !this.#hasDigested) {
      this.#hasDigested = true;
      const all = marked.flatMap((kind) => this.#world.all(kind).map((key) => `${kind}/${key}`));
      if (this.#digested.size > 2 * all.length + 1000) for (const each of [this.#objects, this.#digested]) each.clear();
      for (const object of all.filter((each) => !this.#digested.has(each))) {
        this.#digested.add(object);
        this.#objects.set(digestOf(object), object);
      }
    }
    const object = this.#objects.get(digest);
    return object === undefined ? undefined : splitOwner(object);
  }

  #end(reporter: string, vpc: string, address: string): Found {
    return getOrCreate(this.#ends, `${vpc} ${address}`, (): Found => {
      const { ip, key = '' } = podAt(this.#world, vpc, address) ?? podAcross(this.#world, vpc, address) ?? {};
      if (ip !== undefined) return { ip, end: this.#pod(ip, key, address) };
      const foreign = this.#foreignPod(vpc, address);
      if (foreign) return { end: foreign };
      const service = this.#service(vpc, address);
      if (service !== undefined) return { end: { kind: 'Service', address, ...named(service) } };
      // The node's end of a node link is the same on all nodes.
      const isLink = address === linkEnds.ipv4.node || address === linkEnds.ipv6.node;
      const node = isLink ? reporter : this.#nodes(vpc).get(address);
      if (node !== undefined) return { end: { kind: 'Node', address, name: node } };
      const domainName = this.#domainNames().get(address);
      return { end: { kind: 'Address', address, ...(domainName === undefined ? {} : { domainName }) } };
    });
  }

  /** @param target what the IP is for, which names the end if the pod is gone */
  #pod(key: string, target: string, address: string): FlowEnd {
    const ip = this.#world.get('IP', key)!;
    const podKey = presentPodKey(this.#world, ip);
    const pod = this.#world.get('Pod', podKey);
    const vpc = this.#world.get('Subnet', ip.spec.subnet)?.spec.vpc;
    const name = shownInterface(this.#world, key);
    return {
      kind: 'Pod',
      address,
      ...named(pod ? podKey : target),
      ...(pod?.workload ? { workload: pod.workload } : {}),
      ...(pod ? { labels: pod.labels } : {}),
      ...(ip.bound?.node ? { node: ip.bound.node } : {}),
      ...(vpc === undefined ? {} : { vpc }),
      ...(name === undefined ? {} : { interface: name }),
    };
  }

  #foreignPod(vpc: string, address: string): FlowEnd | undefined {
    const key = foreignPodAt(this.#world, vpc, address);
    if (key === undefined) return undefined;
    const { workload, labels, node } = this.#world.get('Pod', key)!;
    return { kind: 'Pod', address, ...named(key), ...(workload ? { workload } : {}), labels, node, vpc };
  }

  #service(vpc: string, address: string, asked?: AskedPort): string | undefined {
    const world = this.#world;
    if (!this.#services) {
      this.#services = new Map();
      for (const key of world.all('Service')) {
        const { clusterIPs, externalIPs } = addressesOfService(world, world.get('Service', key)!);
        for (const each of [...clusterIPs, ...externalIPs]) getOrCreate(this.#services, each, () => []).push(key);
      }
    }
    return serviceAt(world, vpc, address, asked, this.#services.get(address) ?? [])?.key;
  }

  #nodePort(vpc: string, address: string, protocol: string, port = 0): string | undefined {
    const node = this.#world.derive(entryPointAddresses, vpc).get(address);
    return node
      ? serviceWithNodePort(this.#world, node.family, protocol, port)
      : exposedAtNodePort(this.#world, vpc, undefined, { address, protocol, port });
  }

  #nodes(vpc: string): ReadonlyMap<string, string> {
    const world = this.#world;
    return this.#list(`nodes ${vpc}`, world.all.bind(world, 'Node'), (name) => [
      ...(world.get('Node', name)?.addresses ?? []),
      ...joinAddresses(world, vpc, name),
    ]);
  }

  #domainNames(): ReadonlyMap<string, string> {
    const world = this.#world;
    // A name without a wildcard sorts later, and wins.
    return this.#list(
      'domain names',
      () => world.derive(domainNames, ''),
      (name) => world.derive(learnedAddresses, name),
    );
  }

  #list(
    what: string,
    names: () => readonly string[],
    addressesOf: (name: string) => readonly string[],
  ): ReadonlyMap<string, string> {
    const entries = () => names().flatMap((name) => addressesOf(name).map((address) => [address, name] as const));
    return getOrCreate(this.#lists, what, () => new Map(entries()));
  }
}

/** `namespace/name` or `name`, in parts. */
function named(key: string): { readonly namespace?: string; readonly name: string } {
  const [name = '', namespace] = key.split('/').reverse();
  return namespace === undefined ? { name } : { namespace, name };
}
