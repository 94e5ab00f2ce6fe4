# Peers reach the pods of a physical network by a policy. red has no route there and gets one; blue has its own; grey uses the range itself.
kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: campus}
spec: {uplinks: [{interface: eth1}]}
---
kind: Vpc
metadata: {name: green}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24]}
---
kind: Subnet
metadata: {name: floor}
spec: {type: External, vpc: green, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], physical: {providerNetwork: campus}}
---
kind: Vpc
metadata: {name: red}
spec: {staticRoutes: [{name: printer, destination: 192.0.2.9/32, nextHops: [10.2.0.9]}]}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.2.0.0/24]}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, peer: green}
---
kind: Vpc
metadata: {name: blue}
spec: {staticRoutes: [{name: firewall, destination: 0.0.0.0/0, nextHops: [10.4.0.9]}]}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.4.0.0/24]}
---
kind: VpcPeering
metadata: {name: blue-green}
spec: {vpc: blue, peer: green, peerCidrs: [192.0.2.128/25]}
---
kind: Vpc
metadata: {name: grey}
---
kind: Subnet
metadata: {name: grey}
spec: {vpc: grey, cidrs: [10.5.0.0/24]}
---
kind: VpcPeering
metadata: {name: grey-green}
spec: {vpc: grey, peer: green, cidrs: [10.5.0.0/24]}
---
kind: Subnet
metadata: {name: grey-more}
spec: {vpc: grey, cidrs: [192.0.2.0/24]}
