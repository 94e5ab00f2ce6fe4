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
metadata: {name: second}
spec: {nodeAttachment: {cidrs: [100.65.0.0/16], interface: ovn1}}
---
kind: Vpc
metadata: {name: apart}
---
kind: Subnet
metadata: {name: second}
spec: {vpc: second, cidrs: [10.2.0.0/24]}
---
kind: Pod
metadata: {name: host, namespace: t}
spec: {nodeName: n1, hostNetwork: true}
---
kind: Service
metadata: {name: api, namespace: t}
spec: {clusterIPs: ["10.96.0.1"], ports: [{name: https, port: 443}]}
---
kind: EndpointSlice
metadata: {name: api, namespace: t, labels: {kubernetes.io/service-name: api}}
addressType: IPv4
ports: [{name: https, protocol: TCP, port: 6443}]
endpoints:
  - {addresses: ["192.0.2.11"]}
---
kind: Service
metadata: {name: host, namespace: t}
spec: {clusterIPs: ["10.96.0.2"], ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: host, namespace: t, labels: {kubernetes.io/service-name: host}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["192.0.2.11"], nodeName: n1, conditions: {ready: true, serving: true, terminating: false}, targetRef: {kind: Pod, namespace: t, name: host, uid: uid-of-t-host}}
---
kind: Service
metadata: {name: by-hand, namespace: t}
spec: {clusterIPs: ["10.96.0.3"], ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: by-hand, namespace: t, labels: {kubernetes.io/service-name: by-hand}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.2.0.9"]}
