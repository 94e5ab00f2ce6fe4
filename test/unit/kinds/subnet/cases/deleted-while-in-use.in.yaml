kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web, deletionTimestamp: '2026-01-02T00:00:00Z'}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
---
kind: IP
metadata: {name: vm1, namespace: t}
spec: {subnet: web, addresses: [10.1.0.50]}
status: {ipv4: 10.1.0.50}
---
kind: IP
metadata: {name: came-too-late, namespace: t}
spec: {subnet: web, addresses: [10.1.0.51]}
