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
kind: Subnet
metadata: {name: plain}
spec: {vpc: a, cidrs: [10.2.0.0/24], qos: {marking: Denied}}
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
metadata: {name: q, namespace: t, uid: q-uid, labels: {app: web}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: q-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: plain, addresses: [10.2.0.11], target: {kind: Pod, name: q, uid: q-uid}, node: n1, reclaimPolicy: Delete}
---
kind: QoSPolicy
metadata: {name: voice, namespace: t}
spec: {podSelector: {}, egress: {rate: 10M, dscp: 46}}
---
kind: QoSPolicy
metadata: {name: quiet, namespace: t}
spec: {podSelector: {}, priority: 600, ingress: {rate: 10M}}
