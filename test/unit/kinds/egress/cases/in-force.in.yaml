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
spec: {type: External, physical: {providerNetwork: ext}, allowedNamespaces: {from: All}, cidrs: [192.0.2.0/24, "fd02::/64"], gateways: [192.0.2.1, "fd02::1"]}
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
kind: Subnet
metadata: {name: vault}
spec: {vpc: a, cidrs: [10.1.1.0/24], egress: {mode: None}}
---
kind: Namespace
metadata: {name: finance, labels: {team: finance}}
---
kind: Namespace
metadata: {name: shop, labels: {team: shop}}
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
kind: Pod
metadata: {name: keys, namespace: finance, uid: u2}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: keys-x, namespace: finance, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: vault, addresses: [10.1.1.10], target: {kind: Pod, name: keys, uid: u2}, node: n1}
---
kind: Pod
metadata: {name: web, namespace: shop, uid: u3}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: web-x, namespace: shop, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: pods, addresses: [10.1.0.11, "fd01::11"], target: {kind: Pod, name: web, uid: u3}, node: n1}
---
kind: Pod
metadata: {name: api, namespace: shop, uid: u4}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: api-x, namespace: shop, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: pods, addresses: [10.1.0.12, "fd01::12"], target: {kind: Pod, name: api, uid: u4}, node: n1}
---
kind: IP
metadata: {name: api-outside, namespace: shop}
spec: {subnet: ext, floating: true, addresses: [192.0.2.110, "fd02::110"], target: {kind: Pod, name: api}}
---
# Both pods of the namespace, of which one is in a Subnet that nothing leaves.
kind: Egress
metadata: {name: bank}
spec:
  namespaceSelector: {matchLabels: {team: finance}}
  destinations: [203.0.113.0/24, "2001:db8::/32"]
  gateways: [edge]
  snatAddresses: [192.0.2.101]
status: {vpc: a}
---
# After bank, for everything else. The Gateway has no IPv6 address.
kind: Egress
metadata: {name: finance}
spec: {namespaceSelector: {matchLabels: {team: finance}}, podSelector: {matchLabels: {app: pay}}, priority: 600, gateways: [old]}
status: {vpc: a}
---
# finance applies first to the one pod that both select.
kind: Egress
metadata: {name: everybody}
spec: {namespaceSelector: {}, priority: 1000, snat: Disabled, gateways: [edge]}
status: {vpc: a}
---
kind: Vpc
metadata: {name: b}
---
kind: Subnet
metadata: {name: b}
spec: {vpc: b, cidrs: [10.1.0.0/24]}
---
kind: Namespace
metadata: {name: lab, labels: {team: lab}}
---
kind: Pod
metadata: {name: probe, namespace: lab, uid: u5}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: probe-x, namespace: lab, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: b, addresses: [10.1.0.10], target: {kind: Pod, name: probe, uid: u5}, node: n1}
---
kind: Egress
metadata: {name: pods-of-another-vpc}
spec: {namespaceSelector: {matchLabels: {team: lab}}, destinations: [203.0.113.0/24], gateways: [edge]}
status: {vpc: a}
---
kind: Egress
metadata: {name: future}
spec: {namespaceSelector: {matchLabels: {team: next}}, destinations: [203.0.113.0/24], gateways: [edge]}
status: {vpc: a}
---
facts:
  Database:
    northbound: {connected: true, schema: 7.11.0, features: [acl-tiers, nat-match]}
    southbound: {connected: true, schema: 20.0.0}
  GatewayPort:
    gateway/edge/external: {chassis: n1}
    gateway/old/external: {chassis: n1}
