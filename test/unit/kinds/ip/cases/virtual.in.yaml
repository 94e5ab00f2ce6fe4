# Pods a and b may take the addresses, c may not. Namespace u has no permission.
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
kind: Namespace
metadata: {name: u}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24, 'fd01::/64'], namespaceSelector: {}, virtualIPs: {namespaceSelector: {matchLabels: {team: t}}}}
---
kind: NetworkPolicy
metadata: {name: db, namespace: t}
spec: {podSelector: {matchLabels: {app: db}}}
---
kind: IP
metadata: {name: db, namespace: t}
spec: {subnet: web, addresses: [10.1.0.100, 'fd01::100'], virtual: {podSelector: {matchLabels: {app: db}}}}
---
kind: IP
metadata: {name: db, namespace: u}
spec: {subnet: web, addresses: [10.1.0.101, 'fd01::101'], virtual: {podSelector: {}}}
---
kind: Pod
metadata: {name: a, namespace: t, uid: a-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10, 'fd01::10'], target: {kind: Pod, name: a, uid: a-uid}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: b, namespace: t, uid: b-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: b-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11, 'fd01::11'], target: {kind: Pod, name: b, uid: b-uid}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: c, namespace: t, uid: c-uid, labels: {}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: c-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.12, 'fd01::12'], target: {kind: Pod, name: c, uid: c-uid}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: d, namespace: u, uid: d-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: d-x, namespace: u, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.13, 'fd01::13'], target: {kind: Pod, name: d, uid: d-uid}, node: n1, reclaimPolicy: Delete}
---
facts:
  VirtualPort: {t.db: {parent: t.b-x}, t.db/ipv6: {parent: t.c-x}}
