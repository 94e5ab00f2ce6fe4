# What the policies of a set drop is sampled, and nothing that every port needs. Samples are of Vpc one alone.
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
{ kind: NetworkPolicy, metadata: { name: deny, namespace: shop }, spec: { podSelector: {}, policyTypes: [Ingress] } }
---
kind: FlowExport
metadata: { name: decisions }
spec: { protocol: IPFIX, content: PolicyDecisions, vpcs: [one], collectors: [{ address: 192.0.2.10, port: 4739 }] }
---
facts:
  Database: { northbound: { connected: true, schema: 7.11.0, features: [acl-samples] } }
