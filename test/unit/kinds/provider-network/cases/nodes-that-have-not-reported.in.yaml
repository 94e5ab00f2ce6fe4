kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: ext}
spec: {uplinks: [{interface: eth1, nodeSelector: {}}]}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {providerNetworks: [{name: ext, interface: eth1, bridge: br-ext}]}
---
kind: Node
metadata: {name: n2}
