kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: campus}
spec: {uplinks: [{interface: eth1}], mtu: 9000}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: office}
spec:
  type: External
  vpc: a
  physical: {providerNetwork: campus}
  cidrs: [192.0.2.0/24]
  gateways: [192.0.2.1]
  namespaceSelector: {}
  qos: {egress: {rate: 10M}}
status: {router: [192.0.2.4]}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  foreignAddresses:
    - {subnet: office, address: 192.0.2.10, mac: 'aa:29:00:00:00:01'}
    - {subnet: office, address: 192.0.2.11, mac: 'aa:29:00:00:00:02'}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid}
spec: {nodeName: n1}
status: {phase: Running}
---
# It runs, so it keeps its address.
kind: IP
metadata: {name: p-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: office, addresses: [192.0.2.10], mac: '0a:58:c0:00:02:0a', target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: reserved, namespace: t}
spec: {subnet: office, addresses: [192.0.2.11]}
---
facts:
  Port: {t.p-x: {up: true, addresses: [192.0.2.10]}}
