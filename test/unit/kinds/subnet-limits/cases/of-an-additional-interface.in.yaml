kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Vpc
metadata: {name: storage}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Subnet
metadata: {name: storage}
spec: {vpc: storage, cidrs: [10.1.0.0/24], allowedNamespaces: {from: All}}
---
# A running pod keeps the interface.
kind: Subnet
metadata: {name: closed}
spec: {vpc: storage, cidrs: [10.2.0.0/24], allowedNamespaces: {from: None}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: p-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10], target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete, attachment: {interfaces: [net1, net2, net3]}}
---
kind: IP
metadata: {name: p-y, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: storage, interface: net1, addresses: [10.1.0.10], target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: storage}}
---
kind: IP
metadata: {name: p-z, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: closed, interface: net2, addresses: [10.2.0.10], target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: closed}}
status: {conditions: [{type: Accepted, status: 'True'}, {type: Programmed, status: 'True'}]}
---
kind: IP
metadata: {name: p-new, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: closed, interface: net3, target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: closed}}
---
# Limits and policies are about the pod, and so about each of its interfaces.
kind: QoSPolicy
metadata: {name: slow, namespace: t}
spec: {podSelector: {}, ingress: {rate: 10M}}
---
kind: NetworkPolicy
metadata: {name: alone, namespace: t}
spec: {podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress]}
