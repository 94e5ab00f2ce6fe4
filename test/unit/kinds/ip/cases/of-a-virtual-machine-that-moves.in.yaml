# A running virtual machine moves from n1 to n2: its port is on both nodes, and silent on the second until the machine announces itself there.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: shop } }
---
{ kind: Node, metadata: { name: n1 }, status: { conditions: [{ type: Ready, status: 'True' }] } }
---
{ kind: Node, metadata: { name: n2 }, status: { conditions: [{ type: Ready, status: 'True' }] } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Subnet, metadata: { name: s1 }, spec: { vpc: one, cidrs: [10.1.0.0/24], namespaceSelector: {} } }
---
kind: Pod
metadata:
  name: launcher-1
  namespace: shop
  ownerReferences: [{ apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: legacy, uid: i1 }]
spec: { nodeName: n1 }
---
kind: Pod
metadata:
  name: launcher-2
  namespace: shop
  labels: { kubevirt.io/migrationJobUID: x }
  ownerReferences: [{ apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: legacy, uid: i1 }]
spec: { nodeName: n2 }
---
kind: IP
metadata: { name: legacy, namespace: shop }
spec: { subnet: s1, addresses: [10.1.0.9], target: { kind: VirtualMachine, name: legacy } }
status: { uid: uid-of-shop-launcher-1, node: n1, pod: launcher-1 }
---
facts: { Port: { shop.legacy: { up: true, addresses: [10.1.0.9] } } }
