/** A tier of a ClaimedNetwork. */
import type { VpcClaimSubnetProps } from '../constructs/index.ts';
import { partName } from '../model/vpc-claims.ts';
import { type Cidr, formatCidr } from '../net/cidr.ts';
import { checkChoice } from './mistakes.ts';
import type { NetworkBase } from './network-base.ts';
import { checkedCidrs } from './ranges.ts';
import { TierBase, type TierBaseOptions } from './tier-base.ts';

/** The options of a tier in a {@link ClaimedNetwork}. */
export interface ClaimedTierOptions extends TierBaseOptions {
  /**
   * Whether the pods may connect to hosts outside. With `true` they leave through the claim's Gateway, and with `'nodes'` through their own
   * node. With `'inherit'`, which is for a VpcClass with `sharedVpc`, they leave as the other pods of that Vpc do. Default: false.
   */
  readonly egress?: boolean | 'nodes' | 'inherit';
  /**
   * A range inside `ownRanges` of the VpcClass, or one of each family. Default: the controller allocates a range, which stays the
   * same unless you rename the tier.
   */
  readonly cidr?: string | readonly string[];
  /** The size of the IPv4 range that the cluster chooses. Default: the size in the VpcClass. */
  readonly prefixLength?: number;
}

/** A Subnet of a VpcClaim and a SecurityGroup for the same pods. `ClaimedNetwork.addTier` creates it. */
export class ClaimedTier extends TierBase {
  /** The name of the Subnet that the controller creates for the tier: `NAMESPACE--NETWORK--TIER`. */
  readonly subnetName: string;
  /** @internal */
  protected readonly _ranges: readonly Cidr[];
  /** @internal */
  protected readonly _external: string | undefined;
  readonly #options: ClaimedTierOptions;

  /** @internal */
  constructor(network: NetworkBase, name: string, options: ClaimedTierOptions, external: string | undefined) {
    super(network, name, options, ['cidr', 'egress', 'prefixLength']);
    checkChoice(this, 'egress', options.egress, [true, false, 'nodes', 'inherit']);
    this.subnetName = partName({ namespace: network.namespaceName, name: network.name }, name);
    this._ranges = checkedCidrs(this, options.cidr);
    this._external = external;
    this.#options = { ...options };
  }

  /** @internal The tier's entry in `spec.subnets` of the claim. */
  _entry(): VpcClaimSubnetProps {
    const { prefixLength, egress } = this.#options;
    return {
      name: this.name,
      podSelector: this._podSelector,
      ...(this._ranges.length > 0 && { cidrs: this._ranges.map(formatCidr) }),
      ...(prefixLength !== undefined && { prefixLength }),
      ...(egress === true && { egress: 'Gateway' }),
      ...(egress === 'nodes' && { egress: 'Nodes' }),
      // Without the field, only the pods with a floating address leave a private Vpc.
      ...(!egress && !this._hasFloatingAddress && { egress: 'None' }),
    };
  }

  /** @internal */
  protected _optionFor(): undefined {
    return undefined;
  }
}
