kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}, qos: {ingress: {rate: 50M}, egress: {rate: 40M, burst: 2M}}}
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
kind: Pod
metadata: {name: q, namespace: t, uid: q-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: q-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11], target: {kind: Pod, name: q, uid: q-uid}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: vm, namespace: t}
spec: {subnet: web, addresses: [10.1.0.20], target: {kind: VirtualMachine, name: vm}}
---
kind: QoSPolicy
metadata: {name: slow, namespace: t}
spec:
  podSelector: {matchLabels: {app: web}}
  ingress: {rate: 20M}
  rules:
    - {name: peer, direction: Egress, cidrs: [10.9.0.0/24], unlimited: true}
    - {name: low, direction: Egress, cidrs: [10.8.0.0/24], rate: 10M}
    - {name: high, direction: Egress, cidrs: [10.7.0.0/24], rate: 80M}
