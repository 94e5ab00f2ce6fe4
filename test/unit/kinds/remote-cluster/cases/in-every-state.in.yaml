# The offer is a wire format. West is read; north was, and is away; south does not encrypt; far has no node; east is this cluster.
kind: NetworkConfig
metadata: {name: default}
spec: {clusterName: east, encryption: Enabled}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}], conditions: [{type: Ready, status: "True"}]}
---
kind: NodeNetwork
metadata: {name: n1}
spec: {tunnel: {externalAddress: 203.0.113.11}}
status:
  chassis: n1
  border: {publicKey: CCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCA=, peerings: [{name: red-green, reached: [], settled: true}]}
---
kind: Vpc
metadata: {name: red}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24]}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, cluster: west, peer: green, peerCidrs: [10.2.0.0/16]}
---
kind: RemoteCluster
metadata: {name: west}
spec: {server: "https://west.example:6443", secret: cluster-west}
status:
  heard: {cluster: west, nodes: [{address: 198.51.100.1, publicKey: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBA=}], encryption: Required, peerings: []}
---
kind: RemoteCluster
metadata: {name: north}
spec: {server: "https://north.example:6443", secret: cluster-north, clearTraffic: Allowed}
status:
  heard: {cluster: north, nodes: [], peerings: []}
---
kind: RemoteCluster
metadata: {name: south}
spec: {server: "https://south.example:6443", secret: cluster-south}
status:
  heard: {cluster: south, nodes: [], peerings: []}
---
kind: RemoteCluster
metadata: {name: far}
spec: {server: "https://far.example:6443", secret: cluster-far, placement: {nodeSelector: {matchLabels: {edge: "yes"}}}}
---
kind: RemoteCluster
metadata: {name: east}
spec: {server: "https://east.example:6443", secret: cluster-east}
---
facts:
  Hearing:
    west: {offer: {cluster: west, nodes: [{address: 198.51.100.2}], encryption: Required, peerings: []}}
    north: {failure: {reason: ClusterUnreachable, message: It does not answer.}}
