kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {nodeAttachment: {}}
---
kind: Vpc
metadata: {name: b, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {nodeAttachment: {interface: ovn1}}
---
kind: Vpc
metadata: {name: c, creationTimestamp: '2026-01-03T00:00:00Z'}
spec: {nodeAttachment: {cidrs: [100.65.0.0/16]}}
---
kind: Vpc
metadata: {name: d, creationTimestamp: '2026-01-04T00:00:00Z'}
spec: {nodeAttachment: {interface: ovn2, cidrs: [100.66.0.0/16]}}
---
kind: Vpc
metadata: {name: e, creationTimestamp: '2026-01-05T00:00:00Z'}
spec: {nodeAttachment: {interface: ovn3, cidrs: [10.96.128.0/24]}}
