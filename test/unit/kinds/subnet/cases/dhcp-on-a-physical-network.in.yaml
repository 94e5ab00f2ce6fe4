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
  dhcp: {mode: Enabled, dnsServers: [192.0.2.53]}
---
kind: IP
metadata: {name: subnet-office-x, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: office, addresses: [192.0.2.4, 'fd02::4'], target: {kind: Subnet, name: office, uid: office-uid}, reclaimPolicy: Delete}
---
kind: Subnet
metadata: {name: overlay}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', lastTransitionTime: '2026-01-01T00:00:00Z', observedGeneration: 1}]}
