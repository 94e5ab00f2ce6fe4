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
metadata: {name: fast}
spec: {vpc: a, cidrs: [10.2.0.0/24], allowedNamespaces: {from: All}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata: {name: db-0, namespace: t, uid: db-0-uid}
spec: {nodeName: n1, containers: [{name: main, resources: {limits: {cpu: 1, vendor.com/vf: 1}}}]}
status: {phase: Pending}
---
kind: IP
metadata: {name: db-0-y, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: fast, interface: net1, addresses: [10.2.0.10], target: {kind: Pod, name: db-0, uid: db-0-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: fast, device: {resource: vendor.com/vf}}}
---
# It requests no device.
kind: Pod
metadata: {name: db-1, namespace: t, uid: db-1-uid}
spec: {nodeName: n1, containers: [{name: main, resources: {limits: {cpu: 1}}}]}
status: {phase: Pending}
---
kind: IP
metadata: {name: db-1-y, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: fast, interface: net1, addresses: [10.2.0.11], target: {kind: Pod, name: db-1, uid: db-1-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: fast, device: {resource: vendor.com/vf}}}
---
kind: NetworkAttachment
metadata: {name: fast, namespace: t}
spec: {podSelector: {}, interface: net1, subnet: fast, device: {resource: vendor.com/vf}}
