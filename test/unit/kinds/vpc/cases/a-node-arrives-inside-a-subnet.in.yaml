kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
spec: {nodeAttachment: {}}
status: {joinCidrs: [100.64.0.0/16, "fd00:100:64::/112"], conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 10.1.0.5}]}
