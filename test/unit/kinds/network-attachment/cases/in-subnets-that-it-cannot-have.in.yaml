kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Subnet
metadata: {name: closed}
spec: {vpc: a, cidrs: [10.2.0.0/24]}
---
kind: Subnet
metadata: {name: full}
spec: {vpc: a, cidrs: [10.3.0.0/30], allowedNamespaces: {from: All}}
---
kind: Subnet
metadata: {name: outside}
spec: {type: External, physical: {providerNetwork: campus}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], allowedNamespaces: {from: All}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
# It is not connected before all its interfaces have addresses.
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid}
spec: {nodeName: n1}
status: {phase: Pending}
---
kind: IP
metadata: {name: p-y, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: full, interface: net1, target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete, attachment: {name: in-a-full-one}}
---
kind: NetworkAttachment
metadata: {name: in-a-full-one, namespace: t}
spec: {podSelector: {}, interface: net1, subnet: full}
---
kind: NetworkAttachment
metadata: {name: in-one-that-is-not-there, namespace: t}
spec: {podSelector: {}, interface: net2, subnet: nowhere}
---
kind: NetworkAttachment
metadata: {name: in-one-that-does-not-permit-it, namespace: t}
spec: {podSelector: {}, interface: net3, subnet: closed}
---
kind: NetworkAttachment
metadata: {name: on-a-physical-network, namespace: t}
spec: {podSelector: {}, interface: net4, subnet: outside}
---
facts:
  Allocation:
    t/p-y: {reason: SubnetExhausted, message: 'Subnet full has no free IPv4 address (1 of 1 used).'}
