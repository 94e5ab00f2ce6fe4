# Pods of two peered Vpcs are peers of each other. Both Vpcs also have a Subnet with one range, which the VpcPeering leaves out.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
---
kind: Vpc
metadata: {name: blue}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, peer: green, cidrs: [10.2.0.0/24], peerCidrs: [10.3.0.0/24]}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.2.0.0/24]}
---
kind: Subnet
metadata: {name: red-apart}
spec: {vpc: red, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24]}
---
kind: Subnet
metadata: {name: green-apart}
spec: {vpc: green, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.1.0.0/24]}
---
kind: Namespace
metadata: {name: r}
---
kind: Namespace
metadata: {name: g, labels: {team: g}}
---
kind: Namespace
metadata: {name: b, labels: {team: g}}
---
kind: Pod
metadata: {name: web, namespace: r}
spec: {nodeName: n1, containers: []}
---
kind: IP
metadata: {name: web, namespace: r}
spec: {subnet: red, addresses: [10.2.0.5], target: {kind: Pod, name: web}}
---
kind: Pod
metadata: {name: db, namespace: g}
spec: {nodeName: n1, containers: [{ports: [{name: sql, containerPort: 5432}]}]}
---
kind: IP
metadata: {name: db, namespace: g}
spec: {subnet: green, addresses: [10.3.0.5], target: {kind: Pod, name: db}}
---
kind: IP
metadata: {name: db, namespace: b}
spec: {subnet: blue, addresses: [10.1.0.5], target: {kind: Pod, name: db}}
---
kind: NetworkPolicy
metadata: {name: web-and-its-database, namespace: r}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{namespaceSelector: {matchLabels: {team: g}}}]
  egress:
    - to: [{namespaceSelector: {matchLabels: {team: g}}}]
      ports: [{port: sql}]
---
kind: NetworkPolicy
metadata: {name: database, namespace: g}
spec:
  podSelector: {}
  ingress:
    - from: [{namespaceSelector: {}}]
