# Vpc b is joined with a and with c. Neither a nor c gets a route to the other, although b has one to each.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Vpc
metadata: {name: b}
---
kind: Vpc
metadata: {name: c}
---
kind: Subnet
metadata: {name: a}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: b}
spec: {vpc: b, cidrs: [10.2.0.0/24]}
---
kind: Subnet
metadata: {name: c}
spec: {vpc: c, cidrs: [10.3.0.0/24]}
---
kind: VpcPeering
metadata: {name: a-b}
spec: {vpc: a, peer: b}
---
kind: VpcPeering
metadata: {name: b-c}
spec: {vpc: b, peer: c}
