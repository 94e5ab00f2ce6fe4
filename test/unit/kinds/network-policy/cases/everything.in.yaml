# Every form of a rule, for pods of one namespace in one Vpc; a peer namespace has pods in two.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: shop, labels: { team: a } } }
---
{ kind: Namespace, metadata: { name: mon, labels: { role: monitoring } } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Vpc, metadata: { name: two }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24, 'fd01::/64'] } }
---
{ kind: Subnet, metadata: { name: s2 }, spec: { vpc: two, cidrs: [10.1.0.0/24] } }
---
{ kind: Pod, metadata: { name: web, namespace: shop, labels: { app: web } }, spec: { nodeName: n1, containers: [{ ports: [{ name: http, containerPort: 8080 }] }] } }
---
{ kind: Pod, metadata: { name: web2, namespace: shop, labels: { app: web } }, spec: { nodeName: n1, containers: [{ ports: [{ name: http, containerPort: 9090 }] }] } }
---
{ kind: IP, metadata: { name: web, namespace: shop }, spec: { subnet: s1, target: { kind: Pod, name: web } } }
---
{ kind: IP, metadata: { name: scraper, namespace: mon }, spec: { subnet: s2, target: { kind: Pod, name: scraper } } }
---
kind: NetworkPolicy
metadata: { name: everything, namespace: shop }
spec:
  podSelector: { matchLabels: { app: web } }
  policyTypes: [Ingress, Egress]
  ingress:
    - {}
    - { from: [{ podSelector: {} }], ports: [{ port: 80 }, { protocol: UDP, port: 53 }, { port: 8000, endPort: 8010 }, { protocol: SCTP }] }
    - { from: [{ namespaceSelector: { matchLabels: { team: a } }, podSelector: { matchExpressions: [{ key: app, operator: NotIn, values: [web] }] } }] }
    - { from: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16, 10.200.0.0/16] } }, { ipBlock: { cidr: 'fd00::/8' } }], ports: [{ port: http }] }
    # Nobody of that namespace is in this Vpc: it lets nobody in.
    - { from: [{ namespaceSelector: { matchLabels: { role: monitoring } } }] }
  egress:
    - { ports: [{ protocol: TCP, port: http }, { protocol: UDP, port: 53 }] }
    - { to: [{ podSelector: { matchLabels: { app: web } } }, { ipBlock: { cidr: 10.1.0.0/24 } }], ports: [{ port: http }] }
---
# A namespace without pods has nothing yet.
kind: NetworkPolicy
metadata: { name: for-nobody, namespace: empty }
spec: { podSelector: {}, policyTypes: [Ingress] }
