kind: NetworkConfig
metadata: {name: default}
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
spec: {type: External, physical: {providerNetwork: ext}, cidrs: [192.0.2.0/24, "fd02::/64"], gateways: [192.0.2.1, "fd02::1"]}
---
kind: Subnet
metadata: {name: plain}
spec: {type: External, physical: {providerNetwork: ext, vlan: 5}, cidrs: [198.51.100.0/24], gateways: [198.51.100.1]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 203.0.113.11}], conditions: [{type: Ready, status: "True"}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: n1, providerNetworks: [{name: ext, interface: eth1, bridge: br-ext, state: Ready}]}
---
kind: Gateway
metadata: {name: edge, uid: uid-of-edge}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100, 192.0.2.101, "fd02::100"]}}
---
kind: IP
metadata: {name: edge-1, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.100], target: {kind: Gateway, name: edge, uid: uid-of-edge}}
---
kind: IP
metadata: {name: edge-2, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.101], target: {kind: Gateway, name: edge, uid: uid-of-edge}}
---
kind: IP
metadata: {name: edge-3, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ["fd02::100"], target: {kind: Gateway, name: edge, uid: uid-of-edge}}
---
kind: Gateway
metadata: {name: old, uid: uid-of-old}
spec: {vpc: a, external: {subnet: plain, addresses: [198.51.100.100]}}
---
kind: IP
metadata: {name: old-1, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: plain, addresses: [198.51.100.100], target: {kind: Gateway, name: old, uid: uid-of-old}}
---
kind: Subnet
metadata: {name: pods}
spec: {vpc: a, cidrs: [10.1.0.0/24, "fd01::/64"], default: true}
---
kind: Namespace
metadata: {name: finance, labels: {team: finance}}
---
kind: Pod
metadata: {name: pay, namespace: finance, uid: u1, labels: {app: pay}}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: pay-x, namespace: finance, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: pods, addresses: [10.1.0.10, "fd01::10"], target: {kind: Pod, name: pay, uid: u1}, node: n1}
---
kind: Egress
metadata: {name: bank}
spec: {namespaceSelector: {}, destinations: [203.0.113.0/24], gateways: [edge], snatAddresses: [192.0.2.101]}
status: {vpc: a}
---
# This version of OVN allows one Egress for each pod.
kind: Egress
metadata: {name: second}
spec: {namespaceSelector: {}, gateways: [old]}
status: {vpc: a}
---
facts:
  Database:
    northbound: {connected: true, schema: 7.11.0, features: [acl-tiers]}
    southbound: {connected: true, schema: 20.0.0}
  GatewayPort:
    gateway/edge/external: {chassis: n1}
    gateway/old/external: {chassis: n1}
