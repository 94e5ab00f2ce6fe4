# One policy before NetworkPolicies and one after them: every action, every sort of peer and port, rules in their order.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: shop, labels: { team: a } } }
---
{ kind: Namespace, metadata: { name: monitoring, labels: { team: ops } } }
---
{ kind: Vpc, metadata: { name: one }, spec: { nodeAttachment: {} } }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24, 'fd01::/64'] } }
---
{ kind: IP, metadata: { name: web, namespace: shop }, spec: { subnet: s1, target: { kind: Pod, name: web } } }
---
{ kind: IP, metadata: { name: scraper, namespace: monitoring }, spec: { subnet: s1, target: { kind: Pod, name: scraper } } }
---
kind: Pod
metadata: { name: web, namespace: shop, labels: { app: web } }
spec: { nodeName: n1, containers: [{ ports: [{ name: metrics, containerPort: 9090 }] }] }
---
kind: Node
metadata: { name: n1, labels: { role: edge } }
status: { addresses: [{ type: InternalIP, address: 192.0.2.11 }, { type: InternalIP, address: '2001:db8::11' }] }
---
kind: NodeNetwork
metadata: { name: n1 }
status:
  chassis: chassis-n1
  attachments: [{ vpc: one, interface: ovn0, mac: '0a:58:64:40:00:0b', addresses: [100.64.0.11, 'fd64::11'] }]
---
kind: ClusterNetworkPolicy
metadata: { name: guard }
spec:
  tier: Admin
  priority: 10
  subject: { namespaces: { matchLabels: { team: a } } }
  ingress:
    - name: scrape
      action: Accept
      from: [{ namespaces: { matchLabels: { team: ops } } }]
      protocols: [{ destinationNamedPort: metrics }, { tcp: { destinationPort: { range: { start: 8000, end: 8080 } } } }]
    - action: Pass
      from: [{ pods: { namespaceSelector: { matchLabels: { team: a } }, podSelector: {} } }]
    - action: Deny
      from: [{ namespaces: {} }]
  egress:
    - action: Accept
      to: [{ nodes: { matchLabels: { role: edge } } }]
      protocols: [{ udp: { destinationPort: { number: 53 } } }, { sctp: {} }]
    - action: Deny
      to: [{ networks: [169.254.169.254/32, 'fd00:ec2::254/128'] }]
---
kind: ClusterNetworkPolicy
metadata: { name: fallback }
spec:
  tier: Baseline
  priority: 1000
  subject: { pods: { namespaceSelector: {}, podSelector: { matchLabels: { app: web } } } }
  ingress: [{ action: Deny, from: [{ namespaces: {} }] }]
---
facts: { Database: { northbound: { connected: true, schema: '7.11.0', features: [acl-tiers] } } }
