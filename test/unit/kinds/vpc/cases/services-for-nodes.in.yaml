# Two Vpcs with one range list a Service. Only the one that has its pod offers it.
kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Node
metadata: {name: n1}
---
kind: Namespace
metadata: {name: t, labels: {team: t}}
---
kind: NodeNetwork
metadata: {name: n1}
status: {serviceLink: 5}
---
kind: Vpc
metadata: {name: red}
spec: {servicesForNodes: [{namespace: t, name: hook}]}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24]}
---
kind: Vpc
metadata: {name: blue}
spec: {servicesForNodes: [{namespace: t, name: hook}]}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.1.0.0/24]}
---
kind: Pod
metadata: {name: a, namespace: t, uid: a-uid, labels: {}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.10], target: {kind: Pod, name: a, uid: a-uid}, node: n1, reclaimPolicy: Delete}
---
kind: Service
metadata: {name: hook, namespace: t}
spec: {clusterIPs: [10.96.0.20], ports: [{port: 443}]}
---
kind: EndpointSlice
metadata: {name: hook, namespace: t, labels: {kubernetes.io/service-name: hook}}
addressType: IPv4
ports: [{port: 9443}]
endpoints: [{addresses: [10.1.0.10], targetRef: {kind: Pod, namespace: t, name: a, uid: a-uid}}]
