# In the overlay, on the VLAN of another Subnet, and on a routed network.
kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: physnet, vlan: 100}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], allowedNamespaces: {from: All}}
---
kind: ProviderNetwork
metadata: {name: routed}
spec: {uplinks: [{routed: true}]}
---
kind: Subnet
metadata: {name: overlay}
spec: {type: Unmanaged, allowedNamespaces: {from: All}}
---
kind: Subnet
metadata: {name: site}
spec: {type: Unmanaged, allowedNamespaces: {from: All}, physical: {providerNetwork: physnet, vlan: 100}}
---
kind: Subnet
metadata: {name: routed}
spec: {type: Unmanaged, allowedNamespaces: {from: All}, physical: {providerNetwork: routed}}
