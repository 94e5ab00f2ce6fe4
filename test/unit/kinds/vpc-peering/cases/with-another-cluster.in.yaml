# Both clusters consent. The tunnel key and the addresses of the outer port are a wire format: they never change.
kind: NetworkConfig
metadata: {name: default}
spec: {clusterName: east}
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
  border: {publicKey: CCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCA=, peerings: [{name: red-green, reached: [198.51.100.1], settled: true}]}
---
kind: Vpc
metadata: {name: red}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24, "fd00:1::/64"]}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, cluster: west, peer: green, peerCidrs: [10.2.0.0/16, "fd00:2::/48"]}
---
kind: RemoteCluster
metadata: {name: west}
spec: {server: "https://west.example:6443", secret: cluster-west}
status:
  heard: {cluster: west, nodes: [{address: 198.51.100.1, publicKey: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBA=}], mtu: 1400, peerings: [{vpc: green, peer: red, cidrs: [10.2.0.0/24], peerCidrs: [10.1.0.0/16, "fd00:1::/48"]}]}
