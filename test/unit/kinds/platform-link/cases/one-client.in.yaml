kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: default}
spec: {nodeAttachment: {}}
---
kind: Subnet
metadata: {name: default}
spec: {vpc: default, cidrs: [10.1.0.0/24, "fd01::/64"], default: true}
---
kind: Vpc
metadata: {name: red}
spec: {platformAccess: {clients: [{namespaceSelector: {}, ports: [{protocol: TCP, port: 8080}]}]}}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.2.0.0/24, "fd02::/64"]}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: a, namespace: t}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: default, addresses: [10.1.0.20, "fd01::20"], target: {kind: Pod, name: a, uid: uid-of-t-a}, node: n1, reclaimPolicy: Delete}
