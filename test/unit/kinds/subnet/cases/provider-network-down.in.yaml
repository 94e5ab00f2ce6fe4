kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: down}
spec: {uplinks: [{interface: eth9}]}
---
kind: ProviderNetwork
metadata: {name: on-one-node}
spec: {uplinks: [{interface: eth1, nodeSelector: {matchLabels: {edge: 'true'}}}]}
---
kind: Node
metadata: {name: n1, labels: {edge: 'true'}}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  providerNetworks:
    - {name: down, interface: eth9, state: InterfaceNotFound, message: The node has no network card eth9.}
    - {name: on-one-node, interface: eth1, bridge: br-on-one-node, state: Ready}
---
kind: Subnet
metadata: {name: nowhere}
spec: {type: External, physical: {providerNetwork: down}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
---
kind: Subnet
metadata: {name: somewhere}
spec: {type: External, physical: {providerNetwork: on-one-node, vlan: 100}, cidrs: [198.51.100.0/24], gateways: [198.51.100.1]}
