/** What the tiers of both kinds of network have in common: all that a team may create in its own namespace. */
import type { ApiObject, ApiObjectMetadata } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkOptions, isPlainObject, listOf } from '../checks/options.ts';
import { settingsOf } from '../checks/settings.ts';
import {
  IP,
  type IPSpecProps,
  type IPTargetProps,
  type LabelSelector,
  MirrorSession,
  type MirrorSessionSinkProps,
  QoSPolicy,
  type QoSPolicyEgressProps,
  type QoSPolicyIngressProps,
  SecurityGroup,
} from '../constructs/index.ts';
import { formatAddress, parseAddress } from '../net/address.ts';
import { type Cidr, contains, formatCidr, networkOfOne } from '../net/cidr.ts';
import { type Connectable, Connections } from './connections.ts';
import { lazy } from './lazy.ts';
import { at, checkNoMore, refuse, shown } from './mistakes.ts';
import { checkedName, joinedName } from './names.ts';
import { NamespacePolicy } from './namespace-policy.ts';
import type { NetworkBase } from './network-base.ts';
import { apiObjectOf, type PodSelection } from './pod-selection.ts';

/** The options that every tier has. */
export interface TierBaseOptions {
  /** The pods and virtual machines of the tier. */
  readonly pods: PodSelection;
}

/** Who gets an address: a pod by its name, such as `'db-0'`, a virtual machine by its name, or a Pod or VirtualMachine construct. */
export type AddressTarget = string | { readonly virtualMachine: string } | IConstruct;

/** Rate limits for each pod of a tier. A text such as `'100M'` is a rate in bits per second. */
export interface RateLimits {
  /** The limit for what a pod receives. */
  readonly ingress?: string | QoSPolicyIngressProps;
  /** The limit for what a pod sends. */
  readonly egress?: string | QoSPolicyEgressProps;
}

/** The options of a traffic mirror. */
export interface MirrorOptions {
  /** Where the copies go, for example `{ pod: { name: 'sniffer' } }`. */
  readonly sink: MirrorSessionSinkProps;
  /** The direction of the copied packets, seen from the tier's pods. Default: `'Both'`. */
  readonly direction?: 'Ingress' | 'Egress' | 'Both';
  /** How long the mirror runs. Default: 3600. */
  readonly expiresAfterSeconds?: number;
}

/** The common part of {@link Tier} and {@link ClaimedTier}. Do not extend this class. */
export abstract class TierBase extends Construct implements Connectable {
  /** The name of the tier within its network. */
  readonly name: string;
  /** The connections that the tier accepts. It accepts none at first, not even from its own pods. */
  readonly connections: Connections;
  /** The SecurityGroup that enforces the connections. Its name is `NETWORK-TIER`. */
  readonly securityGroup: SecurityGroup;
  /** The name of the tier's Subnet. */
  abstract readonly subnetName: string;
  /** @internal The selector of the pods, which cdk8s resolves at synthesis. */
  protected readonly _podSelector: LabelSelector;
  /** @internal The ranges that are known at synthesis. */
  protected abstract readonly _ranges: readonly Cidr[];
  /** @internal The name of the External Subnet of floating addresses. */
  protected abstract readonly _external: string | undefined;
  /** @internal A Subnet whose egress is `None` admits no floating address. */
  protected _hasFloatingAddress = false;
  readonly #network: NetworkBase;
  readonly #policy: NamespacePolicy;
  readonly #ips: IP[] = [];

  /** @internal */
  constructor(network: NetworkBase, name: string, options: TierBaseOptions, ownOptions: readonly string[]) {
    super(network, checkedName(network, "A tier's name", name));
    checkOptions(at(this, 'addTier'), options as object as Record<string, unknown>, ['pods', ...ownOptions]);
    this.name = name;
    this.#network = network;
    network._selectors.add(this, options.pods);
    this._podSelector = lazy(() => network._selectors.of(this));
    this.securityGroup = new SecurityGroup(this, 'SecurityGroup', {
      metadata: this.#metadata(),
      spec: { podSelector: this._podSelector, ingress: lazy(() => this.connections._rules()) },
    });
    this.#policy = new NamespacePolicy(this, this.#metadata(), this._podSelector);
    this.connections = new Connections(
      this,
      { namespace: network.namespaceName, group: this.securityGroup.name },
      this.#policy,
    );
    settingsOf(this).tiers.set(this.securityGroup, this.#ips);
  }

  /** The NetworkPolicy that is created when you allow connections from `Peer.namespace`. It is undefined if the tier has no such rule. */
  get networkPolicy(): ApiObject | undefined {
    return this.#policy.object;
  }

  /**
   * Gives a pod or virtual machine an address that it keeps. Pass a complete address, an IPv4 and an IPv6 address, or a position
   * in the tier's range, such as `10` for 10.20.2.10. Without an address, the cluster chooses one.
   */
  addFixedAddress(target: AddressTarget, address?: number | string | readonly string[]): IP;
  addFixedAddress(
    target: AddressTarget,
    address?: number | string | readonly string[],
    ...extra: readonly unknown[]
  ): IP {
    checkNoMore('addFixedAddress', extra, 'Pass two addresses as a list.');
    if (address !== undefined && this._ranges.length === 0)
      refuse(
        this,
        'The cluster chooses the range of this tier. Leave the address out, or give the tier the option cidr.',
      );
    const addresses =
      typeof address === 'number'
        ? this.#hostAddresses(address)
        : listOf(address).map((each) => this.#ownAddress(each));
    return this.#addIp('fixed', target, addresses, { subnet: this.subnetName });
  }

  /**
   * Gives a pod or virtual machine an address of the external network. The target can then open outgoing connections from that
   * address, even if its tier lacks the option `egress`. You must still admit incoming clients with `connections.allowFrom`.
   * Without an address, the cluster chooses one.
   */
  addFloatingAddress(target: AddressTarget, address?: string | readonly string[]): IP;
  addFloatingAddress(target: AddressTarget, address?: string | readonly string[], ...extra: readonly unknown[]): IP {
    checkNoMore('addFloatingAddress', extra, 'Pass two addresses as a list.');
    if (this._external === undefined)
      refuse(
        this,
        "A floating address needs a physical network. Give the network the option gateway: ExternalNetwork.fromName('campus').",
      );
    this._hasFloatingAddress = true;
    return this.#addIp('floating', target, listOf(address), { subnet: this._external, floating: true });
  }

  /** Limits the rate of each pod of the tier. You can call it only once for a tier, so pass the ingress and egress limits together. */
  limit(limits: RateLimits): QoSPolicy {
    checkOptions(at(this, 'limit'), limits, ['ingress', 'egress']);
    if (this.node.tryFindChild('QoSPolicy'))
      refuse(this, 'The tier already has limits. Pass ingress and egress in one call.');
    const rates = Object.entries(limits).flatMap(([direction, limit]: [string, unknown]) => {
      if (typeof limit === 'number')
        refuse(this, `Write the ${direction} limit as a text with a unit, for example '100M'.`);
      return limit === undefined ? [] : [[direction, typeof limit === 'string' ? { rate: limit } : limit]];
    });
    const spec = { podSelector: this._podSelector, ...Object.fromEntries(rates) };
    return new QoSPolicy(this, 'QoSPolicy', { metadata: this.#metadata(), spec });
  }

  /** Copies the packets of the tier's pods to a sink, for a limited time. */
  addMirror(name: string, options: MirrorOptions): MirrorSession {
    const metadata = this.#metadata(checkedName(this, "A mirror's name", name));
    checkOptions(at(this, 'addMirror'), options, ['sink', 'direction', 'expiresAfterSeconds']);
    return new MirrorSession(this, `mirror-${name}`, {
      metadata,
      spec: { ...options, podSelector: this._podSelector },
    });
  }

  /** @internal The option that would give the tier a range with this address. */
  protected abstract _optionFor(address: Cidr): string | undefined;

  #metadata(...suffixes: readonly string[]): ApiObjectMetadata {
    return { name: joinedName(this.#network.name, this.name, ...suffixes), namespace: this.#network.namespaceName };
  }

  #hostAddresses(host: number): readonly string[] {
    return this._ranges.map((range) => {
      const last = range.last - range.first - 1n;
      if (!Number.isInteger(host) || host < 2 || host > last)
        refuse(
          this,
          `A host number in ${formatCidr(range)} must be from 2 to ${last}, but is ${host}. The router has number 1.`,
        );
      return formatAddress({ family: range.family, value: range.first + BigInt(host) });
    });
  }

  #ownAddress(text: string): string {
    const address = typeof text === 'string' ? parseAddress(text) : undefined;
    if (!address) refuse(this, `${shown(text)} is not an address. Write an address, or a host number such as 10.`);
    if (this._ranges.some((range) => contains(range, address))) return formatAddress(address);
    const option = this._optionFor(networkOfOne(address));
    const alternative = option ? ` If the tier is not deployed yet, you can also give it the option ${option}.` : '';
    return refuse(
      this,
      `The address ${text} is outside the tier's range ${this._ranges.map(formatCidr).join(' and ')}. Write a host number such as 10 instead.${alternative}`,
    );
  }

  #addIp(type: 'fixed' | 'floating', given: AddressTarget, addresses: readonly string[], spec: IPSpecProps): IP {
    const target = this.#targetOf(given);
    const id = `${type}-${target.name}`;
    if (this.node.tryFindChild(id))
      refuse(this, `${target.name} already has a ${type} address. For both families, pass a list of two addresses.`);
    const ip = new IP(this, id, {
      metadata: this.#metadata(id),
      spec: { ...spec, target, ...(addresses.length > 0 && { addresses }) },
    });
    this.#ips.push(ip);
    return ip;
  }

  #targetOf(target: AddressTarget): IPTargetProps {
    if (typeof target === 'string' && !parseAddress(target)) return { kind: 'Pod', name: target };
    if (isPlainObject(target) && typeof target.virtualMachine === 'string')
      return { kind: 'VirtualMachine', name: target.virtualMachine };
    const object = apiObjectOf(target);
    if (object?.kind === 'Pod' || object?.kind === 'VirtualMachine') return { kind: object.kind, name: object.name };
    const example = object?.kind === 'StatefulSet' ? object.name : 'db';
    return refuse(
      this,
      `An address belongs to one pod or virtual machine, but the target is ${shown(target)}. Write the name of a pod, such as '${example}-0' of a StatefulSet, or { virtualMachine: 'name' }.`,
    );
  }
}
