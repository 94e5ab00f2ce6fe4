/** A tier of a Network. */
import { namespaceNameLabel } from '../api/group.ts';
import { checkOptions, listOf } from '../checks/options.ts';
import {
  type Gateway,
  type GatewaySpecProps,
  Subnet,
  type SubnetEgressProps,
  type SubnetSpecProps,
} from '../constructs/index.ts';
import { type Cidr, formatCidr } from '../net/cidr.ts';
import { lazy } from './lazy.ts';
import { at, checkChoice, refuse } from './mistakes.ts';
import { clusterScoped } from './namespaces.ts';
import type { NetworkBase } from './network-base.ts';
import { checkedCidrs, type RangePlan } from './ranges.ts';
import { TierBase, type TierBaseOptions } from './tier-base.ts';

/** The options of a tier in a {@link Network}. */
export interface TierOptions extends TierBaseOptions {
  /** Whether the pods may connect to hosts outside. With `true` they leave through the network's Gateway, and with `'nodes'` through their own node. Default: false. */
  readonly egress?: boolean | 'nodes';
  /**
   * Which block of the network's range the tier gets: `2` is `10.20.2.0/24` in `10.20.0.0/16`. Default: a block that is chosen by
   * a hash of the tier's name.
   */
  readonly index?: number;
  /**
   * The tier's range inside the network's range, or one of each family. Use it if the tier needs a larger or smaller range than
   * the others. Default: a range of the network's `tierPrefixLength`.
   */
  readonly cidr?: string | readonly string[];
  /**
   * The source address of the pods' outgoing traffic, chosen from the Gateway's addresses. You can pass an IPv4 and an IPv6
   * address. Default: the Gateway's first address.
   */
  readonly egressAddress?: string | readonly string[];
  /** Further fields of the Subnet. The default of `retain` is `StatefulSetsAndVirtualMachines`. */
  readonly subnet?: Pick<
    SubnetSpecProps,
    'dhcp' | 'excludes' | 'limits' | 'mtu' | 'qos' | 'retain' | 'routerAdvertisements' | 'virtualIPs'
  >;
}

/** @internal What a tier needs of its Network. */
export interface TierContext {
  readonly plan: RangePlan;
  readonly gateway: Gateway | undefined;
  readonly external: string | undefined;
}

/** A Subnet and a SecurityGroup for the same pods. `Network.addTier` creates it. */
export class Tier extends TierBase {
  /** The tier's Subnet. Its name is `NETWORK-TIER`. */
  readonly subnet: Subnet;
  /** The name of the tier's Subnet. */
  readonly subnetName: string;
  /** The tier's ranges, one for each range of the network. */
  readonly cidrs: readonly string[];
  /** @internal */
  protected readonly _ranges: readonly Cidr[];
  /** @internal */
  protected readonly _external: string | undefined;
  readonly #plan: RangePlan;

  /** @internal */
  constructor(network: NetworkBase, name: string, options: TierOptions, { plan, gateway, external }: TierContext) {
    super(network, name, options, ['index', 'cidr', 'egress', 'egressAddress', 'subnet']);
    const { subnet = {} } = options;
    checkOptions(at(this, 'The option subnet'), subnet, [
      'dhcp',
      'excludes',
      'limits',
      'mtu',
      'qos',
      'retain',
      'routerAdvertisements',
      'virtualIPs',
    ]);
    const egress = this.#egressOf(options, gateway);
    this.#plan = plan;
    this._external = external;
    this._ranges = plan.assign(this, checkedCidrs(this, options.cidr), options.index);
    this.cidrs = this._ranges.map(formatCidr);
    this.subnetName = this.securityGroup.name;
    // The Subnet follows the SecurityGroup in the output, so that no pod starts before its tier is closed.
    this.subnet = clusterScoped(
      new Subnet(this, 'Subnet', {
        metadata: { name: this.subnetName },
        spec: {
          ...subnet,
          vpc: network.name,
          cidrs: this.cidrs,
          namespaceSelector: { matchLabels: { [namespaceNameLabel]: network.namespaceName } },
          podSelector: this._podSelector,
          retain: subnet.retain ?? 'StatefulSetsAndVirtualMachines',
          // In a private Vpc, `Auto` lets only the pods with a floating address leave.
          egress: egress ?? lazy(() => ({ mode: this._hasFloatingAddress ? 'Auto' : 'None' })),
        },
      }),
    );
  }

  /** @internal */
  protected _optionFor(address: Cidr): string | undefined {
    const index = this.#plan.indexOf(address);
    return index === undefined ? undefined : `index: ${index}`;
  }

  #egressOf({ egress, egressAddress }: TierOptions, gateway: Gateway | undefined): SubnetEgressProps | undefined {
    checkChoice(this, 'egress', egress, [true, false, 'nodes']);
    if (egressAddress !== undefined && egress !== true) refuse(this, 'The option egressAddress needs egress: true.');
    if (!egress) return undefined;
    if (egress === 'nodes') return { mode: 'Distributed' };
    if (!gateway)
      refuse(
        this,
        "egress: true needs a Gateway. Give the network the option gateway: ExternalNetwork.fromName('campus'), or write egress: 'nodes' to leave through each pod's node.",
      );
    const { addresses = [] } = (gateway.toJson().spec as GatewaySpecProps).external;
    const missing = listOf(egressAddress).find((address) => !addresses.includes(address));
    if (missing !== undefined)
      refuse(
        this,
        `The Gateway lacks the egressAddress ${missing}. Add it to addresses in the network's option gateway.`,
      );
    return {
      mode: 'Centralized',
      gateways: [gateway.name],
      ...(egressAddress && { snatAddresses: listOf(egressAddress) }),
    };
  }
}
