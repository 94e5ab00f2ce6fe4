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
kind: Pod
metadata: {name: a, namespace: t}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: default, addresses: [10.1.0.20, "fd01::20"], target: {kind: Pod, name: a, uid: uid-of-t-a}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: b, namespace: t}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: b-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: default, addresses: [10.1.0.21, "fd01::21"], target: {kind: Pod, name: b, uid: uid-of-t-b}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: c, namespace: t}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: c-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: default, addresses: [10.1.0.22, "fd01::22"], target: {kind: Pod, name: c, uid: uid-of-t-c}, node: n1, reclaimPolicy: Delete}
---
kind: Service
metadata: {name: last, namespace: t}
spec: {clusterIPs: ["10.96.0.11"], ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: last, namespace: t, labels: {kubernetes.io/service-name: last}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.1.0.20"], nodeName: n1, conditions: {ready: false, serving: true, terminating: true}, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
  - {addresses: ["10.1.0.21"], nodeName: n1, conditions: {ready: false, serving: false, terminating: true}, targetRef: {kind: Pod, namespace: t, name: b, uid: uid-of-t-b}}
  # An endpoint that does not say whether it serves does.
  - {addresses: ["10.1.0.22"], nodeName: n1, conditions: {ready: false, terminating: true}, targetRef: {kind: Pod, namespace: t, name: c, uid: uid-of-t-c}}
---
kind: Service
metadata: {name: some, namespace: t}
spec: {clusterIPs: ["10.96.0.12"], ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: some, namespace: t, labels: {kubernetes.io/service-name: some}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.1.0.20"], nodeName: n1, conditions: {ready: false, serving: true, terminating: true}, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
  - {addresses: ["10.1.0.21"], nodeName: n1, conditions: {ready: true, serving: true, terminating: false}, targetRef: {kind: Pod, namespace: t, name: b, uid: uid-of-t-b}}
