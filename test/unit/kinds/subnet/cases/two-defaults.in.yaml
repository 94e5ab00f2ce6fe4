kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: first, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {vpc: a, cidrs: [10.1.0.0/24], default: true}
---
kind: Subnet
metadata: {name: second, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {vpc: a, cidrs: [10.1.1.0/24], default: true}
---
kind: Namespace
metadata: {name: t}
