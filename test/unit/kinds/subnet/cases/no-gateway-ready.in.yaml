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
metadata: {name: gw2}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.102]}}
---
kind: IP
metadata: {name: gw2, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.102], target: {kind: Gateway, name: gw2, uid: uid-of-gw2}}
---
kind: Gateway
metadata: {name: gw3}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.103]}}
---
kind: IP
metadata: {name: gw3, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.103], target: {kind: Gateway, name: gw3, uid: uid-of-gw3}}
---
kind: Subnet
metadata: {name: new}
spec: {vpc: a, cidrs: [10.1.1.0/24], egress: {mode: Centralized, gateways: [gw1]}}
---
kind: Subnet
metadata: {name: from-nodes}
spec: {vpc: a, cidrs: [10.1.2.0/24], egress: {mode: Centralized, gateways: [gw1]}}
status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "True"}], egress: {mode: Distributed, gateways: []}}
---
kind: Subnet
metadata: {name: from-another-gateway}
spec: {vpc: a, cidrs: [10.1.3.0/24], egress: {mode: Centralized, gateways: [gw1]}}
status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "True"}], egress: {mode: Centralized, gateways: [gw2]}}
---
kind: Subnet
metadata: {name: from-a-gateway-that-fails-too}
spec: {vpc: a, cidrs: [10.1.4.0/24], egress: {mode: Centralized, gateways: [gw1]}}
status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "True"}], egress: {mode: Centralized, gateways: [gw3]}}
---
kind: Subnet
metadata: {name: failed}
spec: {vpc: a, cidrs: [10.1.5.0/24], egress: {mode: Centralized, gateways: [gw1, gw3]}}
status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "True"}], egress: {mode: Centralized, gateways: [gw1]}}
---
facts:
  Database:
    southbound: {connected: true, schema: 20.0.0}
  GatewayPort:
    gateway/gw2/external: {chassis: n1}
