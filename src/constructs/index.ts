// Generated from crds/schemas by `make generate`: do not edit.
/** Typed cdk8s constructs of every kind. */

export type { LabelSelector, LabelSelectorRequirement, PortRange, ServiceName } from '../api/generated/types.ts';
export {
  type BGPAnnouncementProps,
  BGPPeer,
  type BGPPeerProps,
  type BGPPeerSpecProps,
  type BGPRouterProps,
} from './bgp-peer.ts';
export { Egress, type EgressProps, type EgressSpecProps } from './egress.ts';
export {
  FlowExport,
  type FlowExportCollectorProps,
  type FlowExportProps,
  type FlowExportSpecProps,
} from './flow-export.ts';
export { Gateway, type GatewayExternalProps, type GatewayProps, type GatewaySpecProps } from './gateway.ts';
export {
  Inspection,
  type InspectionFlowsProps,
  type InspectionObjectProps,
  type InspectionPacketProps,
  type InspectionProps,
  type InspectionSpecProps,
} from './inspection.ts';
export {
  IP,
  type IPAttachmentProps,
  type IPProps,
  type IPSpecProps,
  type IPTargetProps,
  type IPVirtualProps,
  type PodDeviceProps,
  type PodRouteProps,
  type PodVhostUserProps,
} from './ip.ts';
export {
  LoadBalancerIPPool,
  type LoadBalancerIPPoolLimitsProps,
  type LoadBalancerIPPoolProps,
  type LoadBalancerIPPoolSpecProps,
} from './load-balancer-ip-pool.ts';
export {
  MirrorSession,
  type MirrorSessionErspanProps,
  type MirrorSessionGreProps,
  type MirrorSessionNodeInterfaceProps,
  type MirrorSessionPodProps,
  type MirrorSessionProps,
  type MirrorSessionSinkProps,
  type MirrorSessionSpecProps,
} from './mirror-session.ts';
export {
  NetworkAttachment,
  type NetworkAttachmentProps,
  type NetworkAttachmentSpecProps,
} from './network-attachment.ts';
export {
  type HybridOverlayEndpointProps,
  type HybridOverlayProps,
  NetworkConfig,
  type NetworkConfigBfdProps,
  type NetworkConfigDatabaseProps,
  type NetworkConfigDnsProps,
  type NetworkConfigMirroringProps,
  type NetworkConfigNodeMirrorProps,
  type NetworkConfigProps,
  type NetworkConfigSpecProps,
} from './network-config.ts';
export { NodeFlows, type NodeFlowsProps, type NodeFlowsSpecProps } from './node-flows.ts';
export { NodeKey, type NodeKeyProps, type NodeKeySpecProps, type NodePublicKeyProps } from './node-key.ts';
export { NodeNames, type NodeNamesProps, type NodeNamesSpecProps } from './node-names.ts';
export {
  NodeNetwork,
  type NodeNetworkBGPSettingsProps,
  type NodeNetworkDPDKNICProps,
  type NodeNetworkDPDKProps,
  type NodeNetworkProps,
  type NodeNetworkSpecProps,
  type NodeNetworkTunnelProps,
  type NodeNetworkUplinkProps,
} from './node-network.ts';
export {
  ProviderNetwork,
  type ProviderNetworkProps,
  type ProviderNetworkSpecProps,
  type ProviderNetworkUplinkProps,
} from './provider-network.ts';
export {
  QoSPolicy,
  type QoSPolicyEgressProps,
  type QoSPolicyIngressProps,
  type QoSPolicyProps,
  type QoSPolicyRuleProps,
  type QoSPolicySpecProps,
} from './qos-policy.ts';
export {
  RemoteCluster,
  type RemoteClusterPlacementProps,
  type RemoteClusterProps,
  type RemoteClusterSpecProps,
} from './remote-cluster.ts';
export {
  SecurityGroup,
  type SecurityGroupPeerProps,
  type SecurityGroupPortProps,
  type SecurityGroupProps,
  type SecurityGroupRuleProps,
  type SecurityGroupSpecProps,
} from './security-group.ts';
export {
  Subnet,
  type SubnetAllowedNamespacesProps,
  type SubnetDhcpProps,
  type SubnetEgressProps,
  type SubnetEVPNProps,
  type SubnetIsolationProps,
  type SubnetLimitsProps,
  type SubnetPeerProps,
  type SubnetPhysicalProps,
  type SubnetPoolProps,
  type SubnetProps,
  type SubnetQoSProps,
  type SubnetRateLimitProps,
  type SubnetRouterAdvertisementsProps,
  type SubnetSpecProps,
  type SubnetVirtualIPsProps,
} from './subnet.ts';
export {
  type PlatformClientProps,
  Vpc,
  type VpcExposedServiceSelectorProps,
  type VpcNodeAttachmentProps,
  type VpcPlatformAccessProps,
  type VpcPolicyRouteProps,
  type VpcProps,
  type VpcSharedServiceProps,
  type VpcSharedServiceSelectorProps,
  type VpcSpecProps,
  type VpcStaticRouteProps,
} from './vpc.ts';
export {
  VpcClaim,
  type VpcClaimAllocatedProps,
  type VpcClaimPeerProps,
  type VpcClaimProps,
  type VpcClaimRangesProps,
  type VpcClaimRouteProps,
  type VpcClaimSpecProps,
  type VpcClaimSubnetProps,
} from './vpc-claim.ts';
export {
  type GatewayPlacementProps,
  type OutsideQoSProps,
  type OutsideRateLimitProps,
  VpcClass,
  type VpcClassExternalProps,
  type VpcClassGatewayProps,
  type VpcClassGrantsProps,
  type VpcClassLimitsProps,
  type VpcClassPlatformAccessProps,
  type VpcClassProps,
  type VpcClassRangeProps,
  type VpcClassSharedServicesProps,
  type VpcClassSpecProps,
  type VpcClassSubnetProps,
  type VpcClassVpcProps,
} from './vpc-class.ts';
export { VpcPeering, type VpcPeeringProps, type VpcPeeringSpecProps } from './vpc-peering.ts';
