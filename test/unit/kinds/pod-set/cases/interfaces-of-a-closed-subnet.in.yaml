# A Subnet with defaultIngress: Deny closes a pod that no policy selects, and a stopped virtual machine. The pod of another Subnet stays open.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: Namespace, metadata: { name: data } }
---
{ kind: Vpc, metadata: { name: one }, spec: {} }
---
{ kind: Subnet, metadata: { name: closed }, spec: { vpc: one, cidrs: [10.1.0.0/24], defaultIngress: Deny, allowedNamespaces: { from: All } } }
---
{ kind: Subnet, metadata: { name: open }, spec: { vpc: one, cidrs: [10.1.1.0/24], defaultIngress: Allow, allowedNamespaces: { from: All } } }
---
{ kind: Node, metadata: { name: n1 } }
---
{ kind: Pod, metadata: { name: db-0, namespace: data, uid: u1 }, spec: { nodeName: n1 } }
---
kind: IP
metadata: { name: db-0, namespace: data }
spec: { subnet: closed, addresses: [10.1.0.10], target: { kind: Pod, name: db-0 } }
status: { uid: u1, node: n1 }
---
kind: IP
metadata: { name: legacy, namespace: data }
spec: { subnet: closed, addresses: [10.1.0.12], target: { kind: VirtualMachine, name: legacy } }
---
{ kind: Pod, metadata: { name: web-0, namespace: data, uid: u2 }, spec: { nodeName: n1 } }
---
kind: IP
metadata: { name: web-0, namespace: data }
spec: { subnet: open, addresses: [10.1.1.20], target: { kind: Pod, name: web-0 } }
status: { uid: u2, node: n1 }
