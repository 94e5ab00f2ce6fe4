# Pods of peered Vpcs use endpoints of both, as far as they reach them. blue, which is joined with green alone, gets those of green.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
---
kind: Vpc
metadata: {name: blue}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, peer: green, cidrs: [10.1.0.0/25]}
---
kind: VpcPeering
metadata: {name: green-blue}
spec: {vpc: green, peer: blue}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24]}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.4.0.0/24]}
---
kind: IP
metadata: {name: one, namespace: t}
spec: {subnet: red, addresses: [10.1.0.5], target: {kind: Pod, name: one}}
status: {uid: uid-of-t-one, node: n1}
---
kind: IP
metadata: {name: far, namespace: t}
spec: {subnet: red, addresses: [10.1.0.200], target: {kind: Pod, name: far}}
status: {uid: uid-of-t-far, node: n1}
---
kind: IP
metadata: {name: other, namespace: t}
spec: {subnet: green, addresses: [10.3.0.5], target: {kind: Pod, name: other}}
status: {uid: uid-of-t-other, node: n1}
---
kind: Namespace
metadata: {name: t}
---
kind: Service
metadata: {name: web, namespace: t}
spec:
  clusterIPs: [10.96.0.10]
  ports: [{name: http, protocol: TCP, port: 80}]
---
kind: EndpointSlice
metadata: {name: web-1, namespace: t, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: [10.1.0.5], conditions: {ready: true}, targetRef: {kind: Pod, namespace: t, name: one, uid: uid-of-t-one}}
  - {addresses: [10.1.0.200], conditions: {ready: true}, targetRef: {kind: Pod, namespace: t, name: far, uid: uid-of-t-far}}
  - {addresses: [10.3.0.5], conditions: {ready: true}, targetRef: {kind: Pod, namespace: t, name: other, uid: uid-of-t-other}}
---
kind: Service
metadata: {name: nobody, namespace: t}
spec:
  clusterIPs: [10.96.0.11]
  ports: [{name: http, protocol: TCP, port: 80}]
