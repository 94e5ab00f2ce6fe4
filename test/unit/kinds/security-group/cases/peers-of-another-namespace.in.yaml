# A database that lets in the shop's front end, a range and pings. Its members are a pod, with one of its interfaces, and a virtual machine.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: data } }
---
{ kind: Namespace, metadata: { name: shop } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24, 'fd01::/64'], allowedNamespaces: { from: All } } }
---
{ kind: Node, metadata: { name: n1 } }
---
{ kind: Pod, metadata: { name: db-0, namespace: data, uid: u1, labels: { app: db } }, spec: { nodeName: n1 } }
---
kind: IP
metadata: { name: db-0, namespace: data }
spec: { subnet: s1, addresses: [10.1.0.10, 'fd01::10'], target: { kind: Pod, name: db-0 } }
status: { uid: u1, node: n1 }
---
kind: IP
metadata: { name: db-0-storage, namespace: data }
spec: { subnet: s1, interface: net1, addresses: [10.1.0.11, 'fd01::11'], target: { kind: Pod, name: db-0 } }
status: { uid: u1, node: n1 }
---
kind: IP
metadata: { name: legacy, namespace: data, labels: { role: db } }
spec: { subnet: s1, addresses: [10.1.0.12, 'fd01::12'], target: { kind: VirtualMachine, name: legacy } }
---
{ kind: Pod, metadata: { name: web-0, namespace: shop, uid: u2, labels: { app: web } }, spec: { nodeName: n1 } }
---
kind: IP
metadata: { name: web-0, namespace: shop }
spec: { subnet: s1, addresses: [10.1.0.20, 'fd01::20'], target: { kind: Pod, name: web-0 } }
status: { uid: u2, node: n1 }
---
kind: SecurityGroup
metadata: { name: db, namespace: data }
spec:
  podSelector: { matchLabels: { app: db } }
  ipSelector: { matchLabels: { role: db } }
  ingress:
    - name: front-end
      peers: [{ group: web, namespace: shop }, { cidr: 192.0.2.0/24 }]
      ports: [{ protocol: TCP, port: 5432 }]
    - { name: each-other, peers: [{ group: db }] }
    - { name: ping, ports: [{ protocol: ICMP }] }
---
kind: SecurityGroup
metadata: { name: web, namespace: shop }
spec:
  podSelector: { matchLabels: { app: web } }
  egress:
    - { name: db, peers: [{ group: db, namespace: data }] }
