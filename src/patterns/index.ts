/** Higher-level cdk8s constructs: networks with tiers, connections between them, and the checks of a whole App. */
export { type CheckOptions, enableChecks, ignoreFinding } from '../checks/index.ts';
export { ClaimedNetwork, type ClaimedNetworkProps, type ClaimName } from './claimed-network.ts';
export { ClaimedTier, type ClaimedTierOptions } from './claimed-tier.ts';
export { type Connectable, Connections } from './connections.ts';
export { ExternalNetwork } from './external-network.ts';
export type { GatewayOptions } from './gateway.ts';
export { Network, type NetworkProps, type PlatformOptions, type ShareOptions } from './network.ts';
export { NetworkBase, type NetworkBaseProps, type ServiceSelection } from './network-base.ts';
export { Peer } from './peer.ts';
export type { PodSelection, PodSource } from './pod-selection.ts';
export { Port } from './port.ts';
export { Tier, type TierOptions } from './tier.ts';
export {
  type AddressTarget,
  type MirrorOptions,
  type RateLimits,
  TierBase,
  type TierBaseOptions,
} from './tier-base.ts';
