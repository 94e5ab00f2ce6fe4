/** The CiliumClusterwideNetworkPolicy of the manual, which closes the tunnel ports of Subnetes to Cilium's pods. */

export const ciliumPolicyName = 'subnetes-tunnel-ports';
