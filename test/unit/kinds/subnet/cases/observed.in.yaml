# While connections are observed, the switch logs what no other ACL decides.
{ kind: NetworkConfig, metadata: { name: default }, spec: { flowHistoryMinutes: 5 } }
---
{ kind: Namespace, metadata: { name: shop } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24] } }
