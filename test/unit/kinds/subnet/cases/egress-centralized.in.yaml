kind: NetworkConfig
metadata: {name: default}
spec: {}
---
kind: Vpc
metadata: {name: a}
spec: {nodeAttachment: {}}
---
kind: ProviderNetwork
metadata: {name: ext}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: ext, vlan: 100}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 203.0.113.11}], conditions: [{type: Ready, status: "True"}]}
---
kind: NodeNetwork
metadata: {name: n1}
spec: {}
status: {chassis: n1, providerNetworks: [{name: ext, interface: eth1, bridge: br-ext, state: Ready}]}
---
kind: Gateway
metadata: {name: gw1, uid: uid-of-gw1}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100]}, priority: 100}
---
kind: IP
metadata: {name: gw1-ip, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.100], target: {kind: Gateway, name: gw1, uid: uid-of-gw1}}
---
kind: Gateway
metadata: {name: gw2, uid: uid-of-gw2}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.101]}, priority: 100}
---
kind: IP
metadata: {name: gw2-ip, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.101], target: {kind: Gateway, name: gw2, uid: uid-of-gw2}}
---
kind: Gateway
metadata: {name: gw3, uid: uid-of-gw3}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.102]}, priority: 200}
---
kind: IP
metadata: {name: gw3-ip, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.102], target: {kind: Gateway, name: gw3, uid: uid-of-gw3}}
---
kind: Subnet
metadata: {name: out}
spec:
  vpc: a
  cidrs: [10.1.2.0/24]
  egress: {mode: Centralized, gateways: [gw1, gw2, gw3], snatAddresses: [192.0.2.101], snatExceptions: [10.0.0.0/8]}
---
kind: Subnet
metadata: {name: plain}
spec: {vpc: a, cidrs: [10.1.3.0/24, "fd01:3::/64"], egress: {mode: Centralized, gateways: [gw3], snat: Disabled}}
---
kind: Subnet
metadata: {name: none}
spec: {vpc: a, cidrs: [10.1.4.0/24], egress: {mode: None}}
---
facts:
  Database:
    southbound: {connected: true, schema: 20.0.0}
  GatewayPort:
    gateway/gw1/external: {chassis: n1}
    gateway/gw2/external: {chassis: n1}
    gateway/gw3/external: {chassis: n1}
