kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: inside}
spec: {vpc: a, cidrs: [10.1.0.0/24], mtu: 1300}
---
kind: Subnet
metadata: {name: large}
spec: {vpc: a, cidrs: [10.1.1.0/24], mtu: 1400}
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
metadata: {name: out}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100, 192.0.2.101, 'fd02::100', 'fd02::101']}, placement: {replicas: 1}}
---
kind: IP
metadata: {name: gateway-out-d, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.101'], target: {kind: Gateway, name: out, uid: uid-of-out}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-out-c, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: out, uid: uid-of-out}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-out-b, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::100'], target: {kind: Gateway, name: out, uid: uid-of-out}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-out-a, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::101'], target: {kind: Gateway, name: out, uid: uid-of-out}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
  GatewayPort: {gateway/out/external: {chassis: chassis-n1}}
