# Both clusters enforce encryption, and the border node has no BFD session. The inner addresses are a wire format.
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
  heard: {cluster: west, nodes: [{address: 198.51.100.1, publicKey: BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBA=}], encryption: Required, peerings: [{vpc: green, peer: red, cidrs: [10.2.0.0/24], peerCidrs: [10.1.0.0/24]}]}
