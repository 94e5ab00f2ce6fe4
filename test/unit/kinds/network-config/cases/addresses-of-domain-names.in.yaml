# Both nodes were told addresses. What one node still allows has not expired. A name opens nothing inside: no Service, pod, node, join network, nor what is local to a host.
{ kind: NetworkConfig, metadata: { name: default }, spec: { serviceCidrs: [10.96.0.0/16] } }
---
{ kind: Vpc, metadata: { name: default }, spec: { nodeAttachment: { cidrs: [100.64.0.0/16] } } }
---
{ kind: Subnet, metadata: { name: default }, spec: { vpc: default, cidrs: [10.1.0.0/24] } }
---
{ kind: Node, metadata: { name: n1 }, status: { addresses: [{ type: InternalIP, address: 192.0.2.11 }] } }
---
kind: ClusterNetworkPolicy
metadata: { name: firewall }
spec:
  tier: Admin
  priority: 10
  subject: { namespaces: {} }
  egress: [{ action: Accept, to: [{ domainNames: [api.example.org, quiet.example.org] }] }]
---
kind: NodeNames
metadata: { name: n1 }
spec: { names: { api.example.org: [198.51.100.7, "2001:db8::7"], gone.example.org: [198.51.100.99] }, expired: { api.example.org: [198.51.100.8, 198.51.100.9, 10.1.0.6] } }
---
kind: NodeNames
metadata: { name: n2 }
spec:
  names:
    api.example.org: [198.51.100.8, 198.51.100.7, 10.96.0.1, 10.1.0.5, 192.0.2.11, 100.64.0.2, 169.254.169.254, 127.0.0.1, "::1", "::ffff:10.96.0.1", "fe80::1"]
---
facts: { Database: { northbound: { connected: true, schema: "7.11.0", root: 00000000-0000-4000-8000-000000000001 } } }
