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
kind: Subnet
metadata: {name: storage}
spec: {vpc: a, cidrs: [10.2.0.0/24], allowedNamespaces: {from: All}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
# It has asked.
kind: Pod
metadata: {name: vm-0, namespace: t, uid: vm-0-uid, labels: {app: vm, disks: fast}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: vm-0-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10], target: {kind: Pod, name: vm-0, uid: vm-0-uid}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: vm-0-y, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: storage, interface: net1, addresses: [10.2.0.10], target: {kind: Pod, name: vm-0, uid: vm-0-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: storage}}
---
# It has not.
kind: Pod
metadata: {name: vm-1, namespace: t, uid: vm-1-uid, labels: {app: vm}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: vm-1-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.11], target: {kind: Pod, name: vm-1, uid: vm-1-uid}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: vm-1-z, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: storage, interface: net2, addresses: [10.2.0.11], target: {kind: Pod, name: vm-1, uid: vm-1-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: backup}}
---
kind: NetworkAttachment
metadata: {name: storage, namespace: t}
spec: {podSelector: {matchLabels: {disks: fast}}, interface: net1, subnet: storage, provision: OnRequest}
---
kind: NetworkAttachment
metadata: {name: backup, namespace: t}
spec: {podSelector: {matchLabels: {app: vm}}, interface: net2, subnet: storage, provision: OnRequest}
---
facts:
  Port:
    t.vm-0-y: {up: true, addresses: [10.2.0.10]}
