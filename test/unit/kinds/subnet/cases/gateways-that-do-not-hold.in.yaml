kind: NetworkConfig
metadata: {name: default}
spec: {}
---
kind: ProviderNetwork
metadata: {name: ext}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: ext}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 203.0.113.11}], conditions: [{type: Ready, status: 'True'}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: n1, providerNetworks: [{name: ext, interface: eth1, bridge: br-ext, state: Ready}]}
---
kind: Vpc
metadata: {name: a}
spec: {nodeAttachment: {}}
---
kind: Gateway
metadata: {name: gw1}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.101]}}
---
kind: IP
metadata: {name: gw1, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.101], target: {kind: Gateway, name: gw1, uid: uid-of-gw1}}
---
kind: Gateway
metadata: {name: other}
spec: {vpc: b, external: {subnet: ext, addresses: [192.0.2.102]}}
---
kind: IP
metadata: {name: other, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.102], target: {kind: Gateway, name: other, uid: uid-of-other}}
---
kind: Vpc
metadata: {name: b}
---
kind: Gateway
metadata: {name: no-address-yet}
spec: {vpc: a, external: {subnet: ext}}
---
kind: Gateway
metadata: {name: going, deletionTimestamp: '2026-01-02T00:00:00Z', finalizers: [subnetes.io/in-use]}
spec: {vpc: a, external: {subnet: ext}}
---
kind: Subnet
metadata: {name: missing}
spec: {vpc: a, cidrs: [10.1.1.0/24], egress: {mode: Centralized, gateways: [gw1, nobody]}}
---
kind: Subnet
metadata: {name: missing-and-held}
spec: {vpc: a, cidrs: [10.1.2.0/24], egress: {mode: Centralized, gateways: [nobody]}}
status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "True"}], egress: {mode: Distributed, gateways: []}}
---
kind: Subnet
metadata: {name: other-vpc}
spec: {vpc: a, cidrs: [10.1.3.0/24], egress: {mode: Centralized, gateways: [other]}}
---
kind: Subnet
metadata: {name: without-address}
spec: {vpc: a, cidrs: [10.1.4.0/24], egress: {mode: Centralized, gateways: [no-address-yet]}}
---
kind: Subnet
metadata: {name: ends}
spec: {vpc: a, cidrs: [10.1.5.0/24], egress: {mode: Centralized, gateways: [going]}}
---
kind: Subnet
metadata: {name: strange-address}
spec: {vpc: a, cidrs: [10.1.6.0/24], egress: {mode: Centralized, gateways: [gw1], snatAddresses: [192.0.2.102]}}
---
facts:
  Database:
    southbound: {connected: true, schema: 20.0.0}
  GatewayPort:
    gateway/gw1/external: {chassis: n1}
