# What a rule says and we don't know: to accept it is about no traffic, to deny or pass it denies all of its direction. The others stand as they are.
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
metadata: { name: guard }
spec:
  tier: Admin
  priority: 0
  subject: { namespaces: {} }
  ingress: [{ action: Pass, from: [{ galaxies: {} }], protocols: [{ tcp: { destinationPort: { number: 80 } } }] }]
  egress:
    - { action: Accept, to: [{ networks: [10.9.0.0/16] }, { galaxies: {} }] }
    - { action: Accept, to: [{ networks: [10.8.0.0/16] }] }
    - { action: Pass, to: [{ domainNames: [example.com] }] }
    - { action: Deny, to: [{ networks: [10.0.0.0/8] }], protocols: [{ quic: {} }] }
---
facts: { Database: { northbound: { connected: true, schema: '7.11.0', features: [acl-tiers] } } }
