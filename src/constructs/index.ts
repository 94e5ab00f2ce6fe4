// Generated from crds/schemas by `make generate`: do not edit.
/** Typed cdk8s constructs of every kind. */

export { BGPPeer, type BGPPeerProps, type BGPPeerSpecProps } from './bgp-peer.ts';
export { Egress, type EgressProps, type EgressSpecProps } from './egress.ts';
export { FlowExport, type FlowExportProps, type FlowExportSpecProps } from './flow-export.ts';
export { Gateway, type GatewayProps, type GatewaySpecProps } from './gateway.ts';
export { Inspection, type InspectionProps, type InspectionSpecProps } from './inspection.ts';
export { IP, type IPProps, type IPSpecProps } from './ip.ts';
export {
  LoadBalancerIPPool,
  type LoadBalancerIPPoolProps,
  type LoadBalancerIPPoolSpecProps,
} from './load-balancer-ip-pool.ts';
export { MirrorSession, type MirrorSessionProps, type MirrorSessionSpecProps } from './mirror-session.ts';
export {
  NetworkAttachment,
  type NetworkAttachmentProps,
  type NetworkAttachmentSpecProps,
} from './network-attachment.ts';
export { NetworkConfig, type NetworkConfigProps, type NetworkConfigSpecProps } from './network-config.ts';
export { NodeFlows, type NodeFlowsProps, type NodeFlowsSpecProps } from './node-flows.ts';
export { NodeKey, type NodeKeyProps, type NodeKeySpecProps } from './node-key.ts';
export { NodeNames, type NodeNamesProps, type NodeNamesSpecProps } from './node-names.ts';
export { NodeNetwork, type NodeNetworkProps, type NodeNetworkSpecProps } from './node-network.ts';
export { ProviderNetwork, type ProviderNetworkProps, type ProviderNetworkSpecProps } from './provider-network.ts';
export { QoSPolicy, type QoSPolicyProps, type QoSPolicySpecProps } from './qos-policy.ts';
export { RemoteCluster, type RemoteClusterProps, type RemoteClusterSpecProps } from './remote-cluster.ts';
export { SecurityGroup, type SecurityGroupProps, type SecurityGroupSpecProps } from './security-group.ts';
export { Subnet, type SubnetProps, type SubnetSpecProps } from './subnet.ts';
export { Vpc, type VpcProps, type VpcSpecProps } from './vpc.ts';
export { VpcClaim, type VpcClaimProps, type VpcClaimSpecProps } from './vpc-claim.ts';
export { VpcClass, type VpcClassProps, type VpcClassSpecProps } from './vpc-class.ts';
export { VpcPeering, type VpcPeeringProps, type VpcPeeringSpecProps } from './vpc-peering.ts';
