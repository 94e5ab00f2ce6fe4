/** The network of one tenant, as the network admin writes it. */
import { ApiObject } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';
import { defaultName, defaultSubnetLabel, namespaceNameLabel } from '../api/group.ts';
import { enableChecks } from '../checks/index.ts';
import { checkOptions, listOf } from '../checks/options.ts';
import { Gateway, type ServiceName, Vpc, VpcPeering, type VpcSpecProps } from '../constructs/index.ts';
import { formatCidr, overlaps } from '../net/cidr.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import type { ExternalNetwork } from './external-network.ts';
import { type GatewayOptions, gatewaySpec } from './gateway.ts';
import { lazyList } from './lazy.ts';
import { at, checkNoMore, refuse, shown } from './mistakes.ts';
import { checkedName, joinedName } from './names.ts';
import { clusterScoped } from './namespaces.ts';
import { NetworkBase, type NetworkBaseProps } from './network-base.ts';
import { apiObjectOf } from './pod-selection.ts';
import { RangePlan } from './ranges.ts';
import { Tier, type TierContext, type TierOptions } from './tier.ts';

/** The options of a {@link Network}. */
export interface NetworkProps extends NetworkBaseProps {
  /**
   * The range that the tiers share, such as `'10.20.0.0/16'`, or one range of each family. Changing this option changes the range
   * of every tier that has no `cidr` of its own.
   */
  readonly cidr: string | readonly string[];
  /**
   * The size of a tier's IPv4 range. An IPv6 range is a /64. Changing this option changes the range of every tier that has no
   * `cidr` of its own. Default: 24.
   */
  readonly tierPrefixLength?: number;
  /** Creates a Gateway, for tiers with `egress: true` and for floating addresses. Default: no Gateway. */
  readonly gateway?: ExternalNetwork | GatewayOptions;
  /**
   * Whether to create the Namespace, if the option `namespace` is a name. With `false`, give the existing Namespace the label
   * `subnetes.io/default-subnet: never` yourself. Default: true.
   */
  readonly createNamespace?: boolean;
  /** The cluster's DNS Service, which every pod may use. Default: `kube-dns` in `kube-system`. */
  readonly dnsService?: ServiceName;
  /** Further Services of the cluster that every pod may use, such as `{ namespace: 'default', name: 'kubernetes' }`. Default: none. */
  readonly clusterServices?: readonly ServiceName[];
  /** The private ranges that pods may reach when they leave with a node's address. Default: only public addresses. */
  readonly allowedPrivateCidrs?: readonly string[];
}

/** The options of `Network.shareService`. */
export interface ShareOptions {
  /** The names of the namespaces in the default Vpc whose pods may use the Service. */
  readonly namespaces: readonly string[];
}

const usualDnsService: ServiceName = { namespace: 'kube-system', name: 'kube-dns' };

/** A private Vpc for the pods of one namespace, divided into tiers. Applying it needs the permissions of the network admin. */
export class Network extends NetworkBase {
  /** The network's Vpc. */
  readonly vpc: Vpc;
  /** The network's Gateway, if the option `gateway` is set. */
  readonly gateway: Gateway | undefined;
  /** The Namespace that the network created or was given. It is undefined with `createNamespace: false`. */
  readonly namespace: ApiObject | undefined;
  /** The network's address ranges, from which each tier gets a part. */
  readonly cidrs: readonly string[];
  readonly #context: TierContext;
  /** The peerings, by the name of the other Vpc. */
  readonly #peerings = new Map<string, VpcPeering>();
  /** The client namespaces of each shared Service. */
  readonly #shared = new Map<string, Set<string>>();

  /** Creates the Namespace, the Vpc and the Gateway, and calls `enableChecks`, so that synthesis checks the whole App. */
  constructor(scope: Construct, id: string, props: NetworkProps) {
    super(scope, id, props, [
      'cidr',
      'tierPrefixLength',
      'gateway',
      'createNamespace',
      'dnsService',
      'clusterServices',
      'allowedPrivateCidrs',
    ]);
    if (this.name === defaultName) refuse(this, "The cluster's own Vpc has the name default. Choose another name.");
    const plan = new RangePlan(this, props.cidr, props.tierPrefixLength);
    this.cidrs = plan.cidrs.map(formatCidr);
    this.namespace =
      apiObjectOf(props.namespace) ?? (props.createNamespace === false ? undefined : this.#newNamespace());
    this.namespace?.metadata.addLabel(defaultSubnetLabel, 'never');
    const metadata = { name: this.name };
    this.vpc = clusterScoped(new Vpc(this, 'Vpc', { metadata, spec: this.#vpcSpec(props) }));
    const spec = props.gateway === undefined ? undefined : { ...gatewaySpec(this, props.gateway), vpc: this.name };
    this.gateway = spec && clusterScoped(new Gateway(this, 'Gateway', { metadata, spec }));
    this.#context = { plan, gateway: this.gateway, external: spec?.external.subnet as string | undefined };
  }

  /** The tiers, in the order in which they were added. */
  get tiers(): readonly Tier[] {
    return this.node.children.filter((child) => child instanceof Tier);
  }

  /**
   * Adds a tier, a group of pods with its own Subnet. The tier accepts no connection until you allow one. Its range depends on
   * its own name and options, and never on other tiers.
   */
  addTier(name: string, options: TierOptions): Tier {
    return new Tier(this, name, options, this.#context);
  }

  /**
   * Creates routes in both directions to another Network, a Vpc construct, or an existing Vpc by its name. A tier accepts
   * connections from the other network only after you call `allowFrom`.
   */
  peerWith(other: Network | Vpc | string): VpcPeering;
  peerWith(other: Network | Vpc | string, ...extra: readonly unknown[]): VpcPeering {
    checkNoMore('peerWith', extra, 'Call it once for each network.');
    if (!(other instanceof Network || other instanceof Vpc || typeof other === 'string'))
      refuse(this, `peerWith takes a Network, a Vpc or the name of a Vpc, but got ${shown(other)}.`);
    const name = typeof other === 'string' ? checkedName(this, 'The name of the other Vpc', other) : other.name;
    if (name === this.name) refuse(this, 'A network cannot peer with itself. Pass another network.');
    if (typeof other === 'string') enableChecks(this, { existing: [`Vpc/${name}`] });
    if (other instanceof Network) this.#checkOverlap(other);
    const peering = getOrCreate(this.#peerings, name, () => {
      // The two Vpcs of a peering cannot be changed, so their order must not depend on which network was asked.
      const [vpc, peer] = this.name < name ? [this.name, name] : [name, this.name];
      return clusterScoped(
        new VpcPeering(this, `Peering-${name}`, {
          metadata: { name: joinedName(vpc, peer) },
          spec: { vpc, peer },
        }),
      );
    });
    if (other instanceof Network) other.#peerings.set(this.name, peering);
    return peering;
  }

  /**
   * Lets pods of the default Vpc, such as an ingress controller, use a Service. You must also admit these clients to the tier of
   * the Service's pods, by passing `Peer.namespace(name)` to `allowFrom`.
   */
  shareService(service: string | IConstruct, options: ShareOptions): void {
    checkOptions(at(this, 'shareService'), options, ['namespaces']);
    const namespaces = listOf(options.namespaces).map((name) => checkedName(this, 'A namespace', name));
    if (namespaces.length === 0) refuse(this, "shareService needs clients, for example { namespaces: ['ingress'] }.");
    const clients = getOrCreate(this.#shared, this._serviceName(service), () => new Set());
    for (const name of namespaces) clients.add(name);
  }

  #vpcSpec(props: NetworkProps): VpcSpecProps {
    const namespace = this.namespaceName;
    return {
      clusterServices: this.#clusterServices(props),
      allowedPrivateCidrs: lazyList(() => listOf(props.allowedPrivateCidrs)),
      exposedServices: lazyList(() => [...this._exposed].sort().map((name) => ({ namespace, name }))),
      sharedServices: lazyList(() =>
        [...this.#shared.keys()].sort().map((name) => {
          const values = [...this.#shared.get(name)!].sort();
          const matchExpressions = [{ key: namespaceNameLabel, operator: 'In' as const, values }];
          return { namespace, name, namespaceSelector: { matchExpressions } };
        }),
      ),
    };
  }

  /** Compares the whole ranges, because a later tier may get any part of them. */
  #checkOverlap(other: Network): void {
    for (const own of this.#context.plan.cidrs) {
      const theirs = other.#context.plan.cidrs.find((each) => overlaps(own, each));
      if (theirs)
        refuse(
          this,
          `The range ${formatCidr(own)} overlaps ${formatCidr(theirs)} of ${other.node.path}, so the networks cannot peer. Give one of them another cidr.`,
        );
    }
  }

  #newNamespace(): ApiObject {
    return clusterScoped(
      new ApiObject(this, 'Namespace', {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: this.namespaceName },
      }),
    );
  }

  /** The Vpc lists the DNS Service itself, because the NetworkConfig of a cluster may list none. */
  #clusterServices({ dnsService = usualDnsService, clusterServices }: NetworkProps): readonly ServiceName[] {
    const services = new Map<string, ServiceName>();
    for (const service of [dnsService, ...listOf(clusterServices)]) {
      checkOptions(at(this, 'A Service of the cluster'), service, ['namespace', 'name']);
      services.set(`Service/${service.namespace}/${service.name}`, service);
    }
    enableChecks(this, { existing: [...services.keys()] });
    return [...services.values()];
  }
}
