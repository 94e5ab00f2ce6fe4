kind: NetworkConfig
metadata: {name: default}
spec: {mirroring: {nodeInterfaces: Allowed, namespaceSelector: {matchLabels: {team: b}}}}
---
kind: Namespace
metadata: {name: t, labels: {team: a}}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {tunnel: {address: 172.30.0.11}}
---
kind: Node
metadata: {name: n2}
---
kind: NodeNetwork
metadata: {name: n2}
status: {tunnel: {address: 172.30.0.12}}
---
kind: Pod
metadata: {name: a1, namespace: t, labels: {app: web}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: a1-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11], target: {kind: Pod, name: a1, uid: uid-of-t-a1}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: a2, namespace: t, labels: {app: web}}
spec: {nodeName: n2}
status: {phase: Running}
---
kind: IP
metadata: {name: a2-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.12], target: {kind: Pod, name: a2, uid: uid-of-t-a2}, node: n2, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: s, namespace: t, labels: {app: sink}}
spec: {nodeName: n2}
status: {phase: Running}
---
kind: IP
metadata: {name: s-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.20], target: {kind: Pod, name: s, uid: uid-of-t-s}, node: n2, reclaimPolicy: Delete}
---
kind: MirrorSession
metadata: {name: look, namespace: t}
spec: {podSelector: {matchLabels: {app: web}}, sink: {nodeInterface: {}}}
---
kind: MirrorSession
metadata: {name: pod, namespace: t}
spec: {podSelector: {matchLabels: {app: web}}, sink: {pod: {name: s}}}
---
facts:
  Database: {northbound: {connected: true, schema: 7.18.0, features: []}}
  Clock: {t/look: {startedAt: '2026-01-01T00:00:00Z', expired: false}, t/pod: {startedAt: '2026-01-01T00:00:00Z', expired: false}}
  Port: {t.a1-x: {up: true, addresses: [10.1.0.11]}, t.a2-x: {up: true, addresses: [10.1.0.12]}, t.s-x: {up: true, addresses: [10.1.0.20]}}
