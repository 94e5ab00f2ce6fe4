kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
spec: {nodeAttachment: {}}
---
kind: Vpc
metadata: {name: b}
spec: {nodeAttachment: {interface: ovn1, cidrs: [100.65.0.0/16]}}
---
kind: Subnet
metadata: {name: web, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: other, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {vpc: b, cidrs: [10.1.0.128/25]}
---
kind: Subnet
metadata: {name: services, creationTimestamp: '2026-01-03T00:00:00Z'}
spec: {vpc: b, cidrs: [10.96.4.0/24]}
---
kind: Subnet
metadata: {name: join, creationTimestamp: '2026-01-04T00:00:00Z'}
spec: {vpc: a, cidrs: [100.65.3.0/24]}
---
kind: Subnet
metadata: {name: nodes, creationTimestamp: '2026-01-05T00:00:00Z'}
spec: {vpc: a, cidrs: [192.0.2.0/24]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}]}
