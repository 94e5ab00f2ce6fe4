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
kind: Service
metadata: {name: web, namespace: t}
status: {loadBalancer: {ingress: [{ip: 203.0.113.5}, {ip: 203.0.113.6, ipMode: Proxy}]}}
spec: {clusterIPs: ["10.96.0.10", "fd96::10"], ports: [{name: http, protocol: TCP, port: 80}], sessionAffinity: ClientIP, externalIPs: [198.51.100.9, "2001:db8::9"]}
---
kind: EndpointSlice
metadata: {name: web-4, namespace: t, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.1.0.20"], nodeName: n1, conditions: {ready: true, serving: true, terminating: false}, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
---
kind: EndpointSlice
metadata: {name: web-6, namespace: t, labels: {kubernetes.io/service-name: web}}
addressType: IPv6
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["fd01::20"], nodeName: n1, conditions: {ready: true, serving: true, terminating: false}, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
