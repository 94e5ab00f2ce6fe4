kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {matchLabels: {team: t}}}
---
kind: Namespace
metadata: {name: t, labels: {team: t}}
---
kind: Namespace
metadata: {name: stranger}
---
kind: IP
metadata: {name: mine, namespace: stranger, creationTimestamp: '2025-01-01T00:00:00Z'}
spec: {subnet: web, addresses: [10.1.0.20]}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
---
kind: IP
metadata: {name: rightful, namespace: t}
spec: {subnet: web, addresses: [10.1.0.20]}
