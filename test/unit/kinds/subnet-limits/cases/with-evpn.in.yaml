# The port "limits" needs an address here, or ovn-northd 26.03.1 can crash.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}, excludes: [10.1.0.128/25], evpn: {vni: 100}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid, labels: {app: web}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: p-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.10], target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete}
---
kind: QoSPolicy
metadata: {name: slow, namespace: t}
spec:
  podSelector: {matchLabels: {app: web}}
  egress: {rate: 10M}
---
facts:
  Database: {northbound: {connected: true, schema: 7.18.0, features: [evpn]}}
