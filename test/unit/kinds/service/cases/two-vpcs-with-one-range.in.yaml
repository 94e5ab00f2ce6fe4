kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16, "fd96::/112"]}
---
kind: Vpc
metadata: {name: default}
spec: {nodeAttachment: {cidrs: [100.64.0.0/16, "fd64::/112"]}}
---
kind: Subnet
metadata: {name: default}
spec: {vpc: default, cidrs: [10.1.0.0/24, "fd01::/64"], default: true}
---
kind: Namespace
metadata: {name: t}
---
kind: Vpc
metadata: {name: red}
---
kind: Namespace
metadata: {name: red, labels: {vpc: red}}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.70.0.0/24], namespaceSelector: {matchLabels: {vpc: red}}}
---
kind: Pod
metadata: {name: a, namespace: red}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: a-x, namespace: red, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.70.0.20], target: {kind: Pod, name: a, uid: uid-of-red-a}, node: n1, reclaimPolicy: Delete}
---
kind: Service
metadata: {name: web, namespace: red}
spec: {clusterIPs: ["10.96.0.20"], ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: web, namespace: red, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.70.0.20"], nodeName: n1, conditions: {ready: true, serving: true, terminating: false}, targetRef: {kind: Pod, namespace: red, name: a, uid: uid-of-red-a}}
---
kind: Vpc
metadata: {name: blue}
---
kind: Namespace
metadata: {name: blue, labels: {vpc: blue}}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.70.0.0/24], namespaceSelector: {matchLabels: {vpc: blue}}}
---
kind: Pod
metadata: {name: a, namespace: blue}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: a-x, namespace: blue, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: blue, addresses: [10.70.0.20], target: {kind: Pod, name: a, uid: uid-of-blue-a}, node: n1, reclaimPolicy: Delete}
---
kind: Service
metadata: {name: web, namespace: blue}
spec: {clusterIPs: ["10.96.0.21"], ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: web, namespace: blue, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.70.0.20"], nodeName: n1, conditions: {ready: true, serving: true, terminating: false}, targetRef: {kind: Pod, namespace: blue, name: a, uid: uid-of-blue-a}}
