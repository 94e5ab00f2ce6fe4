kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: physnet, vlan: 100}, cidrs: [192.0.2.0/24, 'fd02::/64'], gateways: [192.0.2.1, 'fd02::1'], excludes: [192.0.2.2-192.0.2.99]}
---
kind: Node
metadata: {name: n1, labels: {edge: 'true'}}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: chassis-n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Gateway
metadata: {name: was-ready}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100, 'fd02::100']}, placement: {replicas: 1}}
status: {activeNode: n1, conditions: [{type: Ready, status: 'True'}]}
---
kind: Gateway
metadata: {name: waits-for-its-addresses}
spec: {vpc: a, external: {subnet: ext}}
---
kind: Gateway
metadata: {name: finds-no-address}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.102]}}
---
kind: IP
metadata: {name: gateway-was-ready-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: was-ready, uid: uid-of-was-ready}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-was-ready-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::100'], target: {kind: Gateway, name: was-ready, uid: uid-of-was-ready}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-finds-no-address-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.102'], target: {kind: Gateway, name: finds-no-address, uid: uid-of-finds-no-address}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: false, schema: ''}}
  Allocation: {subnetes-system/gateway-finds-no-address-adrs2jsbes: {reason: SubnetExhausted, message: Subnet ext has no free IPv6 address.}}
