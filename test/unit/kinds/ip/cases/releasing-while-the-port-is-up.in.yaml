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
kind: IP
metadata: {name: p-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10, 'fd01::10'], mac: '0a:58:0a:01:00:15', target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: ResolvedRefs, status: 'True', reason: ResolvedRefs, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
---
facts:
  Port: {t.p-x: {up: true, addresses: [10.1.0.10]}}
