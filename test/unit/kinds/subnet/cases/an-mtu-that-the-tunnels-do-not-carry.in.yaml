kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: n1, tunnel: {address: 192.0.2.11, encapsulation: Geneve, mtu: 1442}}
---
kind: Subnet
metadata: {name: new}
spec: {vpc: a, cidrs: [10.1.0.0/24], mtu: 1500}
---
kind: Subnet
metadata: {name: raised, generation: 2}
spec: {vpc: a, cidrs: [10.2.0.0/24], mtu: 1500}
status: {mtu: 1400, conditions: [{type: Accepted, status: 'True', observedGeneration: 1}]}
---
kind: Subnet
metadata: {name: before-the-node, generation: 2}
spec: {vpc: a, cidrs: [10.3.0.0/24], mtu: 1500}
status: {mtu: 1500, conditions: [{type: Accepted, status: 'True', observedGeneration: 1}]}
