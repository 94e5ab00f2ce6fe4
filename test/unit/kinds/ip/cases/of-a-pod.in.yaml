kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24, 'fd01::/64'], namespaceSelector: {}, dhcp: {mode: Enabled}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: p-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10, 'fd01::10'], mac: '0a:58:0a:01:00:15', target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: 5f3a-n1}
---
facts:
  Port: {t.p-x: {up: true, addresses: [10.1.0.10, 'fd01::10']}}
