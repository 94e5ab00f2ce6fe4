# One floating address in each of its states.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: blue}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24, 'fd00:1::/64']}
---
kind: Subnet
metadata: {name: closed}
spec: {vpc: red, cidrs: [10.2.0.0/24], egress: {mode: None}}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.1.0.0/24]}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24, 'fd02::/64'], gateways: [192.0.2.1, 'fd02::1'], allowedNamespaces: {from: All}}
---
kind: Gateway
metadata: {name: edge}
spec: {vpc: red, external: {subnet: campus, addresses: [192.0.2.100, 'fd02::100']}}
---
kind: IP
metadata: {name: gateway-edge-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: ['192.0.2.100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-edge-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: ['fd02::100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}, reclaimPolicy: Delete}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: db, namespace: t}
---
kind: IP
metadata: {name: db-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.5, 'fd00:1::5'], target: {kind: Pod, name: db, uid: uid-of-t-db}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: leads, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.150, 'fd02::150'], target: {kind: Pod, name: db}}
---
kind: IP
metadata: {name: too-many, namespace: t, creationTimestamp: '2026-02-01T00:00:00Z'}
spec: {subnet: campus, floating: true, addresses: [192.0.2.151, 'fd02::151'], target: {kind: Pod, name: db}}
---
kind: IP
metadata: {name: reserved-for-nobody, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.152, 'fd02::152']}
---
kind: IP
metadata: {name: reserved-for-a-pod-to-come, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.153, 'fd02::153'], target: {kind: Pod, name: none}}
---
kind: Pod
metadata: {name: closed, namespace: t}
---
kind: IP
metadata: {name: closed-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: closed, addresses: [10.2.0.5], target: {kind: Pod, name: closed, uid: uid-of-t-closed}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: into-a-closed-subnet, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.154, 'fd02::154'], target: {kind: Pod, name: closed}}
---
kind: Pod
metadata: {name: blue, namespace: t}
---
kind: IP
metadata: {name: blue-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: blue, addresses: [10.1.0.5], target: {kind: Pod, name: blue, uid: uid-of-t-blue}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: without-a-gateway, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.155, 'fd02::155'], target: {kind: Pod, name: blue}}
---
# A node's addresses are not the pod's own.
kind: Pod
metadata: {name: host, namespace: t}
spec: {nodeName: n1, hostNetwork: true}
---
kind: IP
metadata: {name: for-a-pod-with-host-network, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.156, 'fd02::156'], target: {kind: Pod, name: host}}
---
kind: IP
metadata: {name: for-a-missing-interface, namespace: t}
spec: {subnet: campus, floating: true, interface: net1, addresses: [192.0.2.157, 'fd02::157'], target: {kind: Pod, name: db}}
---
kind: Subnet
metadata: {name: four}
spec: {vpc: red, cidrs: [10.4.0.0/24]}
---
kind: Pod
metadata: {name: four, namespace: t}
---
kind: IP
metadata: {name: four-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: four, addresses: [10.4.0.5], target: {kind: Pod, name: four, uid: uid-of-t-four}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: for-a-pod-without-ipv6, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.158, 'fd02::158'], target: {kind: Pod, name: four}}
---
kind: IP
metadata: {name: not-in-an-external-subnet, namespace: t}
spec: {subnet: red, floating: true, addresses: [10.1.0.77, 'fd00:1::77']}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
