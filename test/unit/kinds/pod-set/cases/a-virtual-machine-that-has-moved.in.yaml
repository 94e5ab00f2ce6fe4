# The first pod of a virtual machine was deleted, and the IP is not bound to the second one yet. The machine is never without its policies.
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
  name: launcher-2
  namespace: shop
  labels: { kubevirt.io/migrationJobUID: x, app: legacy }
  ownerReferences: [{ apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: legacy, uid: i1 }]
spec: { nodeName: n2 }
---
kind: IP
metadata: { name: legacy, namespace: shop }
spec: { subnet: s1, addresses: [10.1.0.9], target: { kind: VirtualMachine, name: legacy } }
status: { uid: uid-of-shop-launcher-1, node: n1, pod: launcher-1 }
---
kind: NetworkPolicy
metadata: { name: closed, namespace: shop }
spec: { podSelector: { matchLabels: { app: legacy } }, policyTypes: [Ingress] }
---
facts: { Port: { shop.legacy: { up: true, addresses: [10.1.0.9] } } }
