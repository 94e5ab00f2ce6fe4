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
metadata: {name: q, namespace: t, uid: q-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: q-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11], target: {kind: Pod, name: q, uid: q-uid}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: r, namespace: t, uid: r-uid, labels: {app: new}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: r-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.12], target: {kind: Pod, name: r, uid: r-uid}, node: n1, reclaimPolicy: Delete}
---
kind: QoSPolicy
metadata: {name: fails, namespace: t}
spec: {podSelector: {matchLabels: {app: web}}, ingress: {rate: 10M}}
---
kind: QoSPolicy
metadata: {name: waits, namespace: t}
spec: {podSelector: {matchLabels: {app: db}}, ingress: {rate: 10M}}
---
kind: QoSPolicy
metadata: {name: begins, namespace: t}
spec: {podSelector: {matchLabels: {app: new}}, ingress: {rate: 10M}}
---
facts:
  Programming:
    IP/t/p-x: {state: failed, reason: Contested, message: 'Somebody else changes its rows.', realised: false}
    IP/t/q-x: {state: programmed, realised: false}
    IP/t/r-x: {state: programmed, realised: false}
  Port:
    t.q-x: {up: true, addresses: [10.1.0.11]}
    t.r-x: {up: false, addresses: [10.1.0.12]}
