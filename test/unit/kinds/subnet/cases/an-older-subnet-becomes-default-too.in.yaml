kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: incumbent, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {vpc: a, cidrs: [10.1.0.0/24], default: true}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
---
# It is older and was accepted before somebody wrote default: true into it (generation 2).
kind: Subnet
metadata: {name: older, creationTimestamp: '2026-01-01T00:00:00Z', generation: 2}
spec: {vpc: a, cidrs: [10.1.1.0/24], default: true}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
