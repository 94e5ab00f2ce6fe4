kind: NetworkConfig
metadata: {name: default}
---
kind: Node
metadata: {name: n1}
---
kind: Subnet
metadata: {name: plain}
spec: {type: Unmanaged, allowedNamespaces: {from: All}}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: p-net1, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: plain, interface: net1, mac: '0e:00:00:00:00:01', target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: same-mac, namespace: t}
spec: {subnet: plain, interface: net1, mac: '0e:00:00:00:00:01'}
---
kind: IP
metadata: {name: address, namespace: t}
spec: {subnet: plain, addresses: [10.1.0.5]}
