kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: ProviderNetwork
metadata: {name: campus}
spec: {uplinks: [{interface: eth1}]}
---
kind: Vpc
metadata: {name: a}
spec: {nodeAttachment: {cidrs: [100.64.0.0/24]}}
---
kind: Node
metadata: {name: n1}
# On the physical network itself.
status: {addresses: [{type: InternalIP, address: 192.0.2.11}]}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  attachments: [{vpc: a, interface: ovn0, mac: '0a:58:64:40:00:02', addresses: [100.64.0.2]}]
  providerNetworks: [{name: campus, interface: eth1, bridge: br-campus, state: Ready}]
  foreignAddresses: [{subnet: office, address: 192.0.2.120, mac: 'aa:29:00:00:00:01'}]
---
kind: Subnet
metadata: {name: office, uid: office-uid}
spec:
  type: External
  vpc: a
  physical: {providerNetwork: campus, vlan: 100}
  cidrs: [192.0.2.0/24, 'fd02::/64']
  gateways: [192.0.2.1, 'fd02::1']
  namespaceSelector: {}
---
kind: IP
metadata: {name: subnet-office-x, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: office, addresses: [192.0.2.4, 'fd02::4'], target: {kind: Subnet, name: office, uid: office-uid}, reclaimPolicy: Delete}
---
# Its router port has no addresses yet.
kind: Subnet
metadata: {name: waiting}
spec: {type: External, vpc: a, physical: {providerNetwork: campus, vlan: 7}, cidrs: [198.51.100.0/24], gateways: [198.51.100.1]}
---
kind: Subnet
metadata: {name: overlaps-an-overlay}
spec: {type: External, vpc: a, physical: {providerNetwork: campus, vlan: 8}, cidrs: [10.1.0.0/25], gateways: [10.1.0.1]}
---
kind: Subnet
metadata: {name: overlay, creationTimestamp: '2020-01-01T00:00:00Z'}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
