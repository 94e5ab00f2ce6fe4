# Two policies that say the same share a set; a namespace with IPs in two Vpcs has a group in each; a named port a group per number.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: shop, labels: { team: a } } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Vpc, metadata: { name: two }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24] } }
---
{ kind: Subnet, metadata: { name: s2 }, spec: { vpc: two, cidrs: [10.1.0.0/24] } }
---
{ kind: IP, metadata: { name: web, namespace: shop }, spec: { subnet: s1 } }
---
{ kind: IP, metadata: { name: web2, namespace: shop }, spec: { subnet: s2 } }
---
{ kind: Pod, metadata: { name: web, namespace: shop }, spec: { nodeName: n1, containers: [{ ports: [{ name: http, containerPort: 8080 }] }] } }
---
{ kind: Pod, metadata: { name: web2, namespace: shop }, spec: { nodeName: n1, containers: [{ ports: [{ name: http, containerPort: 80 }] }] } }
---
kind: NetworkPolicy
metadata: { name: one, namespace: shop }
spec: { podSelector: { matchLabels: { a: b, c: d } }, ingress: [{ ports: [{ port: http }] }] }
---
kind: NetworkPolicy
metadata: { name: two, namespace: shop }
spec: { podSelector: { matchExpressions: [], matchLabels: { c: d, a: b } }, ingress: [] }
