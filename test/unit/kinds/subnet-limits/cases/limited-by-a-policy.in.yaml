kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid, labels: {app: web}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: p-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10], target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete}
---
kind: QoSPolicy
metadata: {name: slow, namespace: t}
spec:
  podSelector: {matchLabels: {app: web}}
  ingress: {rate: 20M, burst: 4M}
  egress: {rate: 10M}
  rules:
    - {name: backup, direction: Egress, cidrs: [10.9.0.0/24, 'fd09::/64'], unlimited: true}
    - {name: voice, direction: Egress, ports: [{protocol: UDP, port: 5000, endPort: 5010}, {protocol: SCTP}], rate: 1M, dscp: 46}
    - {name: web, direction: Ingress, cidrs: [10.0.0.0/8, 10.3.0.0/16, 192.0.2.7/32], ports: [{protocol: TCP, port: 443}], rate: 100M}
