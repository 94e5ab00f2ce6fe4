kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Vpc
metadata: {name: b}
---
kind: Subnet
metadata: {name: web, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
---
kind: Subnet
metadata: {name: older-but-late, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {vpc: a, cidrs: ['fd01::/64', 10.1.0.128/25]}
---
kind: Subnet
metadata: {name: elsewhere}
spec: {vpc: b, cidrs: [10.1.0.128/25]}
