kind: NetworkConfig
metadata: {name: default}
spec: {}
---
kind: Vpc
metadata: {name: a}
spec:
  nodeAttachment: {cidrs: [100.65.0.0/24]}
  staticRoutes: [{name: office, destination: 10.9.0.0/16, nextHops: [100.65.0.7]}]
  policyRoutes:
    - {name: updates, priority: 10, sources: [10.1.0.0/16], destinations: [198.51.100.0/24], action: Allow}
    - {name: inside, priority: 20, destinations: [10.1.1.0/24, 10.9.1.0/24], action: Allow}
    - {name: dns, priority: 30, ports: [{protocol: UDP, port: 53}], action: Allow}
    - {name: nothing, priority: 40, sources: [10.1.0.0/16], action: Drop}
---
kind: Subnet
metadata: {name: nodes}
spec: {vpc: a, cidrs: [10.1.1.0/24]}
---
kind: Subnet
metadata: {name: none}
spec: {vpc: a, cidrs: [10.1.2.0/24], egress: {mode: None}}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {attachments: [{vpc: a, interface: ovn0, mac: '0a:00:00:00:00:01', addresses: [100.65.0.2]}]}
