kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: ext, deletionTimestamp: '2026-01-02T00:00:00Z'}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: office}
spec: {type: External, physical: {providerNetwork: ext}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
status: {conditions: [{type: Programmed, status: 'True'}]}
---
kind: Subnet
metadata: {name: dmz}
spec: {type: External, physical: {providerNetwork: ext, vlan: 100}, cidrs: [198.51.100.0/24], gateways: [198.51.100.1]}
status: {conditions: [{type: Programmed, status: 'True'}]}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {providerNetworks: [{name: ext, interface: eth1, bridge: br-ext, state: Ready}]}
