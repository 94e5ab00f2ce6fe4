kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: v}
---
kind: Subnet
metadata: {name: a}
spec: {vpc: v, cidrs: [10.1.0.0/24], namespaceSelector: {}, podSelector: {matchLabels: {net: a}}, retain: StatefulSets}
---
kind: Subnet
metadata: {name: b}
spec: {vpc: v, cidrs: [10.2.0.0/24], namespaceSelector: {}, podSelector: {matchLabels: {net: b}}, retain: StatefulSets}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: StatefulSet
metadata: {name: db, namespace: t, uid: db-uid}
spec: {replicas: 2}
---
# Its label was net=a when it got its address.
kind: Pod
metadata:
  name: db-0
  namespace: t
  uid: db-0-uid
  labels: {net: b}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db-uid}]
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata:
  name: db-0
  namespace: t
  labels: {subnetes.io/managed-by: controller}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db-uid}]
spec: {subnet: a, addresses: [10.1.0.30], target: {kind: Pod, name: db-0}}
status: {ipv4: 10.1.0.30, mac: '0a:58:0a:01:00:1e', uid: db-0-uid, node: n1}
---
# Its labels have not changed.
kind: Pod
metadata: {name: db-1, namespace: t, uid: db-1-uid, labels: {net: a}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata:
  name: db-1
  namespace: t
  labels: {subnetes.io/managed-by: controller}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db-uid}]
spec: {subnet: a, addresses: [10.1.0.31], target: {kind: Pod, name: db-1}}
status: {ipv4: 10.1.0.31, mac: '0a:58:0a:01:00:1f', uid: db-1-uid, node: n1}
---
facts: {Port: {t.db-0: {up: true, addresses: [10.1.0.30]}, t.db-1: {up: true, addresses: [10.1.0.31]}}}
