# A pod's port is in the groups of the sets that select it, entered with its row; a port that outlives its pod is in the group that gets nothing.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: shop, labels: { team: a } } }
---
{ kind: Node, metadata: { name: n1 } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24], namespaceSelector: {} } }
---
{ kind: Pod, metadata: { name: web, namespace: shop, labels: { app: web } }, spec: { nodeName: n1, containers: [{ ports: [{ name: http, containerPort: 8080 }] }] } }
---
kind: IP
metadata: { name: web, namespace: shop, labels: { subnetes.io/managed-by: controller } }
spec: { subnet: s1, addresses: [10.1.0.9], node: n1, target: { kind: Pod, name: web, uid: uid-of-shop-web } }
---
kind: IP
metadata: { name: gone, namespace: shop, labels: { subnetes.io/managed-by: controller } }
spec: { subnet: s1, addresses: [10.1.0.10], node: n1, target: { kind: Pod, name: gone, uid: uid-of-shop-gone } }
---
kind: NetworkPolicy
metadata: { name: one, namespace: shop }
spec: { podSelector: { matchLabels: { app: web } }, ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: a } } }], ports: [{ port: http }] }] }
---
# Selects another pod of the namespace, and pods of other namespaces.
kind: NetworkPolicy
metadata: { name: two, namespace: shop }
spec: { podSelector: { matchLabels: { app: db } }, ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: b } } }] }] }
---
facts: { Port: { shop.gone: { up: true, addresses: [10.1.0.10] } } }
