# The IP of the machine's earlier instance is still bound, because node n1 is down. The floating address leads to the new instance.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24, 'fd00:1::/64'], namespaceSelector: {}}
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
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata:
  name: launcher-2
  namespace: t
  ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: vm, uid: i2}]
spec: {nodeName: n2}
---
kind: IP
metadata: {name: launcher-1-x, namespace: t, labels: {subnetes.io/managed-by: controller}, ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: vm, uid: i1}]}
spec: {subnet: red, addresses: [10.1.0.5, 'fd00:1::5'], target: {kind: VirtualMachine, name: vm}}
status: {uid: uid-of-t-launcher-1, node: n1, pod: launcher-1}
---
kind: IP
metadata: {name: launcher-2-x, namespace: t, labels: {subnetes.io/managed-by: controller}, ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: vm, uid: i2}]}
spec: {subnet: red, addresses: [10.1.0.6, 'fd00:1::6'], target: {kind: VirtualMachine, name: vm}}
status: {uid: uid-of-t-launcher-2, node: n2, pod: launcher-2}
---
kind: IP
metadata: {name: public, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.150, 'fd02::150'], target: {kind: VirtualMachine, name: vm}}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
  Port: {t.launcher-1-x: {up: true, addresses: [10.1.0.5]}}
