# A Private Subnet lets in a Subnet of a peered Vpc, as far as the VpcPeering offers it.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, peer: green, peerCidrs: [10.3.0.0/25]}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24], isolation: {mode: Private, allowFrom: [{subnet: green}]}}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24]}
