kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: homeless}
spec: {vpc: nowhere, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: db}
spec: {vpc: a, cidrs: [10.1.1.0/24], isolation: {mode: Private, allowFrom: [{subnet: gone}]}}
---
kind: Subnet
metadata: {name: held}
spec: {vpc: a, cidrs: [10.1.2.0/24], isolation: {mode: Private, allowFrom: [{subnet: gone}]}}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
