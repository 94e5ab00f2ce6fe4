# DPDK is the node's own affair: the rows are those of any node, also while it has not switched.
kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
spec:
  tunnel: {address: 192.0.2.11}
  dpdk: {cores: [2, 3], nic: {pciAddress: "0000:3b:00.0", prefixLength: 24}}
status: {datapath: Userspace, dpdk: {version: 24.11.8, cores: [2, 3], nic: "0000:3b:00.0"}}
---
# The fault stays visible on a Node that is not ready.
kind: Node
metadata: {name: n2}
status: {conditions: [{type: Ready, status: "False"}]}
---
kind: NodeNetwork
metadata: {name: n2}
spec: {dpdk: {cores: [2]}}
status: {conditions: [{type: Ready, status: "False", reason: HugePagesMissing}]}
