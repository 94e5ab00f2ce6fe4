kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: ext}
spec: {uplinks: [{interface: eth1, nodeSelector: {matchLabels: {edge: 'true'}}}]}
---
kind: Node
metadata: {name: n1}
