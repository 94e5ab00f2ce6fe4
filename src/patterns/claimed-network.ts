/** The network of a team that may only write objects in its own namespace. */
import type { Construct, IConstruct } from 'constructs';
import { checkOptions, isPlainObject } from '../checks/options.ts';
import { VpcClaim } from '../constructs/index.ts';
import { compare } from '../model/precedence.ts';
import { ClaimedTier, type ClaimedTierOptions } from './claimed-tier.ts';
import { ExternalNetwork } from './external-network.ts';
import { lazyList } from './lazy.ts';
import { at, checkNoMore, refuse, shown } from './mistakes.ts';
import { NetworkBase, type NetworkBaseProps } from './network-base.ts';

/** The options of a {@link ClaimedNetwork}. */
export interface ClaimedNetworkProps extends NetworkBaseProps {
  /** The external network to which the VpcClass connects the claim's Gateway. Only floating addresses need this option. */
  readonly gateway?: ExternalNetwork;
}

/** The VpcClaim of another team. */
export interface ClaimName {
  /** The namespace of the claim. */
  readonly namespace: string;
  /** The name of the claim. */
  readonly name: string;
  /** The claim's `metadata.uid`. A peering ends if the other team recreates its VpcClaim. Set the new uid to resume the peering. */
  readonly uid?: string;
}

/**
 * A network that a team can deploy without cluster-wide permissions, because all its objects are in the team's namespace. The
 * network admin must have given that namespace a VpcClass.
 */
export class ClaimedNetwork extends NetworkBase {
  /** The network's VpcClaim. */
  readonly claim: VpcClaim;
  readonly #external: string | undefined;
  readonly #peers = new Map<string, ClaimName>();
  readonly #shared = new Set<string>();

  /** Creates the VpcClaim, and calls `enableChecks`, so that synthesis checks the whole App. */
  constructor(scope: Construct, id: string, props: ClaimedNetworkProps = {}) {
    super(scope, id, props, ['gateway']);
    const { gateway } = props;
    if (gateway !== undefined && !(gateway instanceof ExternalNetwork))
      refuse(this, `The option gateway takes ExternalNetwork.fromName('campus'), but is ${shown(gateway)}.`);
    this.#external = gateway?._use(this);
    this.claim = new VpcClaim(this, 'VpcClaim', {
      metadata: { name: this.name, namespace: this.namespaceName },
      spec: {
        subnets: lazyList(() => sortedByName(this.tiers.map((tier) => tier._entry()))),
        peers: lazyList(() => sortedByName([...this.#peers.values()])),
        exposedServices: lazyList(() => [...this._exposed].sort()),
        sharedServices: lazyList(() => [...this.#shared].sort()),
      },
    });
  }

  /** The tiers, in the order in which they were added. */
  get tiers(): readonly ClaimedTier[] {
    return this.node.children.filter((child) => child instanceof ClaimedTier);
  }

  /** Adds a tier, a group of pods with its own Subnet. The tier accepts no connection until you allow one. */
  addTier(name: string, options: ClaimedTierOptions): ClaimedTier {
    const tier = new ClaimedTier(this, name, options, this.#external);
    // The claim follows the SecurityGroup in the output, so that no pod starts before its tier is closed.
    this.claim.addDependency(tier.securityGroup);
    return tier;
  }

  /**
   * Opens a Service of this network to pods of the default Vpc, in the namespaces that the VpcClass selects. You must also admit
   * these clients to the tier of the Service's pods, by passing `Peer.namespace(name)` to `allowFrom`.
   */
  shareService(service: string | IConstruct): void;
  shareService(service: string | IConstruct, ...extra: readonly unknown[]): void {
    checkNoMore('shareService', extra, 'Pass one Service. The VpcClass chooses the clients.');
    this.#shared.add(this._serviceName(service));
  }

  /**
   * Connects this network to another one, which must agree. If you pass a ClaimedNetwork of this App, both sides are configured.
   * If you name another team's VpcClaim, that team must list your VpcClaim as a peer too. A tier accepts connections from the
   * other network only after you call `allowFrom`.
   */
  peerWith(other: ClaimedNetwork | ClaimName): void;
  peerWith(other: ClaimedNetwork | ClaimName, ...extra: readonly unknown[]): void {
    checkNoMore('peerWith', extra, 'Call it once for each network.');
    if (other instanceof ClaimedNetwork) {
      this.peerWith({ namespace: other.namespaceName, name: other.name });
      other.peerWith({ namespace: this.namespaceName, name: this.name });
      return;
    }
    if (!isPlainObject(other))
      refuse(this, `peerWith takes a ClaimedNetwork or { namespace, name } of a VpcClaim, but got ${shown(other)}.`);
    checkOptions(at(this, 'peerWith'), other, ['namespace', 'name', 'uid']);
    this.#peers.set(`${other.namespace}/${other.name}`, { ...other });
  }
}

const sortedByName = <T extends { readonly name: string }>(list: T[]): readonly T[] =>
  list.sort((a, b) => compare(a.name, b.name));
