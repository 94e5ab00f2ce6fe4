kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Node
metadata: {name: n1}
---
kind: Namespace
metadata: {name: t, labels: {team: t}}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: storage}
spec: {vpc: a, cidrs: [10.2.0.0/24], allowedNamespaces: {from: All}}
---
kind: Service
metadata: {name: fine, namespace: t}
spec: {clusterIPs: [10.96.0.20], ports: [{port: 443}]}
---
kind: Service
metadata: {name: selecting, namespace: t}
spec: {clusterIPs: [10.96.0.21], selector: {app: db}, ports: [{port: 443}]}
---
kind: NetworkAttachment
metadata: {name: fine, namespace: t}
spec: {podSelector: {}, interface: net1, subnet: storage, services: [fine]}
---
kind: NetworkAttachment
metadata: {name: missing, namespace: t}
spec: {podSelector: {}, interface: net2, subnet: storage, services: [missing]}
---
kind: NetworkAttachment
metadata: {name: selecting, namespace: t}
spec: {podSelector: {}, interface: net3, subnet: storage, services: [selecting]}
