kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
# It is older and was accepted before somebody wrote nodeAttachment into it (generation 2).
kind: Vpc
metadata: {name: old, creationTimestamp: '2025-01-01T00:00:00Z', generation: 2}
spec: {nodeAttachment: {cidrs: [100.65.0.0/16]}}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
---
kind: Vpc
metadata: {name: young, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {nodeAttachment: {}}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
