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
metadata: {name: has-it}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100, 'fd02::100']}}
---
kind: Gateway
metadata: {name: wants-what-an-ip-has, creationTimestamp: '2025-01-01T00:00:00Z'}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100]}}
---
kind: Gateway
metadata: {name: wants-a-reserved-address}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.120]}}
---
kind: IP
metadata: {name: kept, namespace: t}
spec: {subnet: ext, addresses: [192.0.2.120]}
status: {ipv4: 192.0.2.120, conditions: [{type: Accepted, status: 'True'}, {type: Programmed, status: 'True'}]}
---
kind: Gateway
metadata: {name: younger, creationTimestamp: '2026-02-01T00:00:00Z'}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.130]}}
---
kind: Gateway
metadata: {name: older}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.130]}}
---
kind: Gateway
metadata: {name: wants-the-routers}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.1]}}
---
kind: Gateway
metadata: {name: wants-an-excluded}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.50]}}
---
kind: Gateway
metadata: {name: wants-one-from-elsewhere}
spec: {vpc: a, external: {subnet: ext, addresses: [198.51.100.1]}}
---
kind: IP
metadata: {name: gateway-has-it-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: has-it, uid: uid-of-has-it}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-has-it-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::100'], target: {kind: Gateway, name: has-it, uid: uid-of-has-it}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
