// A cluster east with one border node, and what it has heard of west, as lines for `History`.
export const named = (more = ''): string =>
  `NetworkConfig default {clusterName: east, serviceCidrs: [10.96.0.0/16, "fd96::/112"], ${more}}`;

/** The half of a peering that west offers. */
export const mirror = (vpc = 'green', peer = 'red', peerCidrs = '10.1.0.0/24'): string =>
  `{vpc: ${vpc}, peer: ${peer}, cidrs: [10.2.0.0/24], peerCidrs: [${peerCidrs}]}`;

/** A RemoteCluster with the fields of the offer that it has heard. */
export function west(
  heard = `peerings: [${mirror()}]`,
  spec = '',
  nodes = '{address: 198.51.100.1}',
  name = 'west',
): string {
  return `RemoteCluster ${name} {server: "https://${name}.example", secret: ${name}, ${spec}} with {status: {heard: {cluster: ${name}, nodes: [${nodes}], ${heard}}}}`;
}

/** The half of east. */
export const across = (peer = 'green', peerCidrs = '10.2.0.0/24', name = 'across'): string =>
  `VpcPeering ${name} {vpc: red, cluster: west, peer: ${peer}, peerCidrs: [${peerCidrs}]}`;

/** What the agent of a border node reports, as a field of its status. */
export const border = (reached = '198.51.100.1', more = 'settled: true', name = 'across'): string =>
  `border: {peerings: [{name: ${name}, reached: [${reached}], ${more}}]}`;
