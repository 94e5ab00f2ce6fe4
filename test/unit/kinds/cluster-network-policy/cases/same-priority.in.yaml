# Two of one priority: the older stands before the younger, whatever their names are.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: shop } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24] } }
---
{ kind: IP, metadata: { name: web, namespace: shop }, spec: { subnet: s1, target: { kind: Pod, name: web } } }
---
kind: ClusterNetworkPolicy
metadata: { name: b, creationTimestamp: '2026-01-01T00:00:00Z' }
spec:
  tier: Admin
  priority: 7
  subject: { namespaces: {} }
  egress: [{ action: Deny, to: [{ networks: [10.9.0.0/16] }] }, { action: Accept, to: [{ networks: [10.8.0.0/16] }] }]
---
kind: ClusterNetworkPolicy
metadata: { name: a, creationTimestamp: '2026-01-02T00:00:00Z' }
spec:
  tier: Admin
  priority: 7
  subject: { namespaces: {} }
  ingress: [{ action: Deny, from: [{ namespaces: {} }] }]
  egress: [{ action: Accept, to: [{ networks: [10.9.0.0/16] }] }]
---
facts: { Database: { northbound: { connected: true, schema: '7.11.0', features: [acl-tiers] } } }
