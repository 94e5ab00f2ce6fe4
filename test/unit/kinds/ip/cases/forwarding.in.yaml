# The destination contains the Subnet, which the port must not get.
kind: NetworkConfig
metadata: {name: default}
---
kind: Node
metadata: {name: n1}
---
kind: Vpc
metadata: {name: a}
spec: {staticRoutes: [{name: office, destination: 10.1.0.0/22, nextHops: [10.1.0.10], forwarding: true}]}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}, virtualIPs: {namespaceSelector: {}}}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: p, namespace: t}
spec: {subnet: web, addresses: [10.1.0.10], target: {kind: Pod, name: p}}
status: {uid: p-uid, node: n1}
