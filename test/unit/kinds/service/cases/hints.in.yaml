kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: default}
spec: {nodeAttachment: {cidrs: [100.64.0.0/16]}}
---
kind: Subnet
metadata: {name: default}
spec: {vpc: default, cidrs: [10.1.0.0/24], default: true}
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
spec: {subnet: default, addresses: [10.1.0.20], target: {kind: Pod, name: a, uid: uid-of-t-a}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: b, namespace: t}
spec: {nodeName: n2}
---
kind: IP
metadata: {name: b-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: default, addresses: [10.1.0.21], target: {kind: Pod, name: b, uid: uid-of-t-b}, node: n2, reclaimPolicy: Delete}
---
# By zone: n1 and n3 are in west, n2 is in east, n4 in none that anybody is meant for.
kind: Service
metadata: {name: zones, namespace: t}
spec: {clusterIPs: [10.96.0.10], trafficDistribution: PreferSameZone, ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: zones-4, namespace: t, labels: {kubernetes.io/service-name: zones}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.1.0.20"], nodeName: n1, hints: {forZones: [{name: west}]}, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
  - {addresses: ["10.1.0.21"], nodeName: n2, hints: {forZones: [{name: east}]}, targetRef: {kind: Pod, namespace: t, name: b, uid: uid-of-t-b}}
---
# By node, and by zone for want of one.
kind: Service
metadata: {name: nodes, namespace: t}
spec: {clusterIPs: [10.96.0.11], trafficDistribution: PreferSameNode, ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: nodes-4, namespace: t, labels: {kubernetes.io/service-name: nodes}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.1.0.20"], nodeName: n1, hints: {forNodes: [{name: n1}], forZones: [{name: west}]}, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
  - {addresses: ["10.1.0.21"], nodeName: n2, hints: {forNodes: [{name: n2}], forZones: [{name: east}]}, targetRef: {kind: Pod, namespace: t, name: b, uid: uid-of-t-b}}
---
# Not all have hints: nobody's count.
kind: Service
metadata: {name: some, namespace: t}
spec: {clusterIPs: [10.96.0.12], trafficDistribution: PreferSameZone, ports: [{name: http, protocol: TCP, port: 80}]}
---
kind: EndpointSlice
metadata: {name: some-4, namespace: t, labels: {kubernetes.io/service-name: some}}
addressType: IPv4
ports: [{name: http, protocol: TCP, port: 8080}]
endpoints:
  - {addresses: ["10.1.0.20"], nodeName: n1, hints: {forZones: [{name: west}]}, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
  - {addresses: ["10.1.0.21"], nodeName: n2, targetRef: {kind: Pod, namespace: t, name: b, uid: uid-of-t-b}}
---
kind: Node
metadata: {name: n1, labels: {topology.kubernetes.io/zone: west}}
---
kind: Node
metadata: {name: n2, labels: {topology.kubernetes.io/zone: east}}
---
kind: Node
metadata: {name: n3, labels: {topology.kubernetes.io/zone: west}}
---
kind: Node
metadata: {name: n4, labels: {topology.kubernetes.io/zone: north}}
---
# A Node that nobody describes has no variables.
kind: Node
metadata: {name: n5, labels: {topology.kubernetes.io/zone: west}}
---
kind: NodeNetwork
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n2}
---
kind: NodeNetwork
metadata: {name: n3}
---
kind: NodeNetwork
metadata: {name: n4}
