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
metadata: {name: q, namespace: t, uid: q-uid, labels: {app: web, tier: front}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: q-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11], target: {kind: Pod, name: q, uid: q-uid}, node: n1, reclaimPolicy: Delete}
---
kind: QoSPolicy
metadata: {name: first, namespace: t, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {podSelector: {matchLabels: {tier: front}}, ingress: {rate: 20M}}
---
kind: QoSPolicy
metadata: {name: second, namespace: t, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {podSelector: {matchLabels: {app: web}}, ingress: {rate: 10M}}
---
kind: QoSPolicy
metadata: {name: third, namespace: t, creationTimestamp: '2026-01-03T00:00:00Z'}
spec: {podSelector: {}, egress: {rate: 10M}}
---
kind: QoSPolicy
metadata: {name: later, namespace: t}
spec: {podSelector: {}, priority: 900, egress: {dscp: 10}}
