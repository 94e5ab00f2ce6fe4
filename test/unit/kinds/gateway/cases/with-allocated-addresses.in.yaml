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
kind: Node
metadata: {name: n2, labels: {edge: 'true'}}
---
kind: NodeNetwork
metadata: {name: n2}
status: {chassis: chassis-n2, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Node
metadata: {name: n3, labels: {edge: 'true'}}
---
kind: NodeNetwork
metadata: {name: n3}
status: {chassis: chassis-n3, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Gateway
metadata: {name: out}
spec: {vpc: a, external: {subnet: ext}, placement: {replicas: 2, preferredNodes: [n3]}}
---
kind: IP
metadata: {name: gateway-out-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: out, uid: uid-of-out}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-out-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::2'], target: {kind: Gateway, name: out, uid: uid-of-out}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
  GatewayPort: {gateway/out/external: {chassis: chassis-n3}}
