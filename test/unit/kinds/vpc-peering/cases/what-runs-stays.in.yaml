# red and green are joined since long. Subnets that came later overlap: blue-more what green reaches of red, red-more what green reaches of blue.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
---
kind: Vpc
metadata: {name: blue}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: red-more}
spec: {vpc: red, cidrs: [10.2.0.0/24]}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24]}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.2.0.0/25]}
---
kind: Subnet
metadata: {name: blue-more}
spec: {vpc: blue, cidrs: [10.1.0.0/25]}
---
kind: VpcPeering
metadata: {name: red-green, creationTimestamp: "2026-01-01T00:00:00Z"}
spec: {vpc: red, peer: green}
status:
  conditions: [{type: Accepted, status: "True"}]
  cidrs: [10.1.0.0/24]
  peerCidrs: [10.3.0.0/24]
---
kind: VpcPeering
metadata: {name: green-blue, creationTimestamp: "2026-01-02T00:00:00Z"}
spec: {vpc: green, peer: blue}
status:
  conditions: [{type: Accepted, status: "True"}]
  cidrs: [10.3.0.0/24]
  peerCidrs: [10.2.0.0/25]
