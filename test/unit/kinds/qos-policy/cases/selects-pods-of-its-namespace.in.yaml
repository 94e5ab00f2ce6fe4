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
kind: Pod
metadata: {name: other, namespace: t, uid: other-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: other-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11], target: {kind: Pod, name: other, uid: other-uid}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: host, namespace: t, uid: host-uid, labels: {app: web}}
spec: {nodeName: n1, hostNetwork: true}
status: {phase: Running}
---
kind: Pod
metadata: {name: done, namespace: t, uid: done-uid, labels: {app: web}}
spec: {nodeName: n1}
status: {phase: Succeeded}
---
kind: Pod
metadata: {name: waiting, namespace: t, uid: waiting-uid, labels: {app: web}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: QoSPolicy
metadata: {name: slow, namespace: t}
spec:
  podSelector: {matchLabels: {app: web}}
  ingress: {rate: 20M}
  egress: {rate: 10M}
---
kind: QoSPolicy
metadata: {name: nobody, namespace: t}
spec: {podSelector: {matchLabels: {app: none}}, ingress: {rate: 20M}}
---
kind: QoSPolicy
metadata: {name: slow, namespace: elsewhere}
spec: {podSelector: {}, ingress: {rate: 20M}}
