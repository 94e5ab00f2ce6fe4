# Mistakes in cidrs and peerCidrs: exchanged lists, an unknown range, one range inside another, and ranges that lead elsewhere already.
kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}]}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
spec: {nodeAttachment: {cidrs: [100.65.0.0/24]}, staticRoutes: [{name: lab, destination: 10.1.9.0/24, nextHops: [10.3.0.9]}]}
---
kind: Vpc
metadata: {name: like-services}
---
kind: Vpc
metadata: {name: like-nodes}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24]}
---
kind: Subnet
metadata: {name: like-services}
spec: {vpc: like-services, cidrs: [10.96.7.0/24]}
---
kind: Subnet
metadata: {name: like-nodes}
spec: {vpc: like-nodes, cidrs: [192.0.2.0/24]}
---
kind: Vpc
metadata: {name: like-lab}
---
kind: Subnet
metadata: {name: like-lab}
spec: {vpc: like-lab, cidrs: [10.1.9.0/24]}
---
kind: VpcPeering
metadata: {name: exchanged}
spec: {vpc: red, peer: like-lab, cidrs: [10.1.9.0/24], peerCidrs: [10.1.0.0/24]}
---
kind: VpcPeering
metadata: {name: nested}
spec: {vpc: red, peer: like-nodes, cidrs: [10.1.0.0/16, 10.1.0.0/25, 10.9.0.0/24]}
---
kind: VpcPeering
metadata: {name: services}
spec: {vpc: green, peer: like-services}
---
kind: VpcPeering
metadata: {name: nodes}
spec: {vpc: green, peer: like-nodes}
---
kind: VpcPeering
metadata: {name: static-route}
spec: {vpc: green, peer: like-lab}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [198.51.100.0/24], gateways: [198.51.100.1]}
---
kind: Gateway
metadata: {name: edge}
spec: {vpc: red, external: {subnet: campus}}
---
kind: Vpc
metadata: {name: like-campus}
---
kind: Subnet
metadata: {name: like-campus}
spec: {vpc: like-campus, cidrs: [198.51.100.0/25]}
---
kind: VpcPeering
metadata: {name: campus}
spec: {vpc: red, peer: like-campus}
