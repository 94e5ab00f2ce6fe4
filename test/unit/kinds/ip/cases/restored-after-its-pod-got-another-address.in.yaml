kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: v}
---
kind: Subnet
metadata: {name: a}
spec: {vpc: v, cidrs: [10.1.0.0/24], namespaceSelector: {}, retain: StatefulSets}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: StatefulSet
metadata: {name: db, namespace: t, uid: db-uid}
spec: {replicas: 1}
---
kind: Pod
metadata:
  name: db-0
  namespace: t
  uid: db-0-uid
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db-uid}]
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata:
  name: new
  namespace: t
  creationTimestamp: '2026-01-01T00:00:00Z'
  labels: {subnetes.io/managed-by: controller}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db-uid}]
spec: {subnet: a, addresses: [10.1.0.30], target: {kind: Pod, name: db-0}}
status: {ipv4: 10.1.0.30, mac: '0a:58:0a:01:00:1e', uid: db-0-uid, node: n1}
---
# A backup tool restores it without its owner.
kind: IP
metadata: {name: restored, namespace: t, creationTimestamp: '2026-01-02T00:00:00Z', labels: {subnetes.io/managed-by: controller}}
spec: {subnet: a, addresses: [10.1.0.31], target: {kind: Pod, name: db-0}}
---
facts: {Port: {t.new: {up: true, addresses: [10.1.0.30]}}}
