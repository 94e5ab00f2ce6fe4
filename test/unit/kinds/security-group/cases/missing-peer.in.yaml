# The group of a rule does not exist: the rule allows only the others. Nobody is in the group yet.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: data } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24] } }
---
{ kind: IP, metadata: { name: spare, namespace: data }, spec: { subnet: s1, addresses: [10.1.0.10] } }
---
kind: SecurityGroup
metadata: { name: db, namespace: data }
spec:
  podSelector: { matchLabels: { app: db } }
  ingress:
    - { name: front-end, peers: [{ group: web, namespace: shop }] }
    - { name: office, peers: [{ group: web, namespace: shop }, { cidr: 192.0.2.0/24 }] }
  egress: []
