kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Vpc
metadata: {name: storage}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Subnet
metadata: {name: storage}
spec: {vpc: storage, cidrs: [10.1.0.0/24], allowedNamespaces: {from: All}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
# It has the interface.
kind: Pod
metadata: {name: db-0, namespace: t, uid: db-0-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: db-0-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10], target: {kind: Pod, name: db-0, uid: db-0-uid}, node: n1, reclaimPolicy: Delete, attachment: {interfaces: [net1]}}
---
kind: IP
metadata: {name: db-0-y, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: storage, interface: net1, addresses: [10.1.0.20], target: {kind: Pod, name: db-0, uid: db-0-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: storage}}
---
# It is older than the NetworkAttachments.
kind: Pod
metadata: {name: db-1, namespace: t, uid: db-1-uid, labels: {app: db}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: db-1-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11], target: {kind: Pod, name: db-1, uid: db-1-uid}, node: n1, reclaimPolicy: Delete}
---
kind: NetworkAttachment
metadata: {name: storage, namespace: t}
spec: {podSelector: {matchLabels: {app: db}}, interface: net1, subnet: storage}
---
# The other one has the smaller priority.
kind: NetworkAttachment
metadata: {name: all, namespace: t}
spec: {podSelector: {}, interface: net1, subnet: storage, priority: 600}
---
kind: NetworkAttachment
metadata: {name: nobody, namespace: t}
spec: {podSelector: {matchLabels: {app: none}}, interface: net2, subnet: storage}
