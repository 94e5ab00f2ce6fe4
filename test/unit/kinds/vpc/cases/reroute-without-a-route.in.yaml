kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
spec:
  nodeAttachment: {}
  policyRoutes:
    - {name: all-out, priority: 20, sources: [10.1.0.0/24], action: Reroute, nextHops: [10.1.0.9, 10.1.0.10]}
---
kind: Vpc
metadata: {name: by-source-too}
spec:
  staticRoutes:
    - {name: others, source: 10.5.1.0/24, nextHops: [10.5.0.9]}
  policyRoutes:
    - {name: some, priority: 20, sources: [10.5.0.0/24], action: Reroute, nextHops: [10.5.0.8]}
---
kind: Subnet
metadata: {name: some}
spec: {vpc: by-source-too, cidrs: [10.5.0.0/24]}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}, {type: InternalIP, address: '2001:db8::11'}]}
