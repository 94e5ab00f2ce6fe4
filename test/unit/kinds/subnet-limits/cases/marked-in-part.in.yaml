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
metadata: {name: rates, namespace: t}
spec: {podSelector: {}, egress: {rate: 10M}}
---
kind: QoSPolicy
metadata: {name: marks, namespace: t}
spec: {podSelector: {}, priority: 600, egress: {rate: 80M, dscp: 10}, rules: [{name: voice, direction: Egress, ports: [{protocol: UDP}], dscp: 46}]}
